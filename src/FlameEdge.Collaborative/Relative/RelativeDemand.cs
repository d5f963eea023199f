using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Decides when a site asks for the relative specialist of a class, and which helpers it excludes. Not thread-safe.</summary>
/// <remarks>
/// A request stays open until a neighbour can help. So a class is asked for again only after an answer, or if the request changes.
/// </remarks>
/// <param name="classCount">The maximum number of classes.</param>
internal sealed class RelativeDemand(int classCount, TimeProvider time) : IRemembered
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_refused = TimeSpan.FromDays(30);
    private readonly Dictionary<(int Label, string Helper), Pause> _pauses = [];
    private readonly string?[] _asked = new string?[classCount];

    /// <summary>If a request for a class is due, marks it as sent and returns the helpers to exclude. Otherwise returns null.</summary>
    /// <param name="heldRows">The number of rows from which the site's borrowed specialist was made.</param>
    public IReadOnlyList<string>? TakeDue(int label, int heldRows)
    {
        var now = time.GetUtcNow();
        var paused = _pauses.Where(pause => pause.Key.Label == label && pause.Value.Lasts(now));
        string[] excluded = [.. paused.Select(static pause => pause.Key.Helper).Order(StringComparer.Ordinal)];
        var request = $"{heldRows} {string.Join(' ', excluded)}";
        if (request == _asked[label])
        {
            return null;
        }

        _asked[label] = request;
        return excluded;
    }

    /// <summary>
    /// Records a helper's answer. Unless the answer is <see cref="Take">used</see>, the helper is excluded for a pause that doubles each
    /// time.
    /// </summary>
    public void Answered(int label, string helper)
    {
        _asked[label] = null;
        if (!IsRefused(label, helper))
        {
            var doubled = _pauses.TryGetValue((label, helper), out var before) ? before.Length * 2 : s_firstPause;
            Set(label, helper, doubled < s_longestPause ? doubled : s_longestPause);
        }
    }

    /// <summary>Asks for a class again, and all helpers.</summary>
    public void Restart(int label)
    {
        _asked[label] = null;
        foreach (var key in _pauses.Keys.Where(key => key.Label == label).ToList())
        {
            _pauses.Remove(key);
        }
    }

    /// <summary>Ends a helper's pause, because the site uses its answer.</summary>
    public void Take(int label, string helper) => _pauses.Remove((label, helper));

    /// <summary>Excludes a helper for 30 days, because its specialist was wrong here.</summary>
    public void Refuse(int label, string helper) => Set(label, helper, s_refused);

    /// <summary>True if the helper is excluded because its specialist was wrong here.</summary>
    public bool IsRefused(int label, string helper) =>
        _pauses.TryGetValue((label, helper), out var pause) && pause.Length == s_refused && pause.Lasts(time.GetUtcNow());

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) => writer.Items([.. _pauses.Where(static pause => pause.Value.Length == s_refused)], pause =>
        {
            writer.Whole(pause.Key.Label);
            writer.Text(pause.Key.Helper);
            writer.Long(pause.Value.Since.ToUnixTimeSeconds());
        });

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        foreach (var (label, helper, since) in reader.Items(() => (reader.Whole(), reader.Text(), reader.Long())))
        {
            SnapshotReader.Require(since >= 0 && since <= DateTimeOffset.MaxValue.ToUnixTimeSeconds(), "a time is out of range");
            _pauses[(label, helper)] = new(DateTimeOffset.FromUnixTimeSeconds(since), s_refused);
        }
    }

    // Also removes old pauses, because helpers come and go for years, each under a new name.
    private void Set(int label, string helper, TimeSpan length)
    {
        var now = time.GetUtcNow();
        foreach (
            var key in _pauses.Where(pause => (now - pause.Value.Since).Duration() > s_refused).Select(static pause => pause.Key).ToList()
        )
        {
            _pauses.Remove(key);
        }

        _pauses[(label, helper)] = new(now, length);
    }

    private readonly record struct Pause(DateTimeOffset Since, TimeSpan Length)
    {
        // Use the absolute difference, so that a clock that was set far back does not prolong the pause.
        public bool Lasts(DateTimeOffset now) => (now - Since).Duration() < Length;
    }
}
