using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Decides when a site asks for the relative specialist of a class, and which helpers it excludes. Not thread-safe.</summary>
/// <remarks>
/// A request stays open until a neighbour can help. So a class is asked for again only after an answer, or if the request changes.
/// </remarks>
/// <param name="classCount">How many classes there can be.</param>
/// <param name="time">The clock.</param>
internal sealed class RelativeDemand(int classCount, TimeProvider time) : IRemembered
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_refused = TimeSpan.FromDays(30);
    private readonly Dictionary<(int Label, string Helper), Pause> _pauses = [];
    private readonly string?[] _asked = new string?[classCount];

    /// <summary>The helpers to leave out if a request for a class is due; it then counts as sent. Null if none is due.</summary>
    /// <param name="label">The class.</param>
    /// <param name="heldRows">The rows of the specialist that the site has borrowed.</param>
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

    /// <summary>A helper has answered. Unless its answer is <see cref="Take">taken</see>, it gets a pause that doubles each time.</summary>
    public void Answered(int label, string helper)
    {
        _asked[label] = null;
        if (!IsRefused(label, helper))
        {
            var doubled = _pauses.TryGetValue((label, helper), out var before) ? before.Length * 2 : s_firstPause;
            Set(label, helper, doubled < s_longestPause ? doubled : s_longestPause);
        }
    }

    /// <summary>The site uses a helper's answer.</summary>
    public void Take(int label, string helper) => _pauses.Remove((label, helper));

    /// <summary>A helper's specialist was wrong here. The helper is left out for 30 days.</summary>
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
        // A clock that was set back must not make it longer.
        public bool Lasts(DateTimeOffset now) => (now - Since).Duration() < Length;
    }
}
