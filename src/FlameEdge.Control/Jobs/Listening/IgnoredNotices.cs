using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Listening;

/// <summary>Counts the messages that had no effect, by sender and reason, and reports each pair at most once a minute.</summary>
internal sealed class IgnoredNotices
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(1);

    // Mistakes in a fleet cause fewer pairs than this. Further pairs share one entry.
    private const int MaxPairs = 1000;
    private readonly Dictionary<(string Sender, string Why), Entry> _entries = [];

    /// <summary>The number of ignored messages.</summary>
    public long Total { get; private set; }

    /// <summary>Counts an ignored message.</summary>
    public void Add(string sender, string why)
    {
        Total++;
        FlameEdgeMeter.Drop("no effect");
        var key = _entries.Count < MaxPairs || _entries.ContainsKey((sender, why)) ? (sender, why) : ("others", "too many senders to list");
        var entry = _entries.TryGetValue(key, out var known) ? known : _entries[key] = new();
        entry.Count++;
    }

    /// <summary>Returns the senders and reasons to report now, each with its number of messages so far.</summary>
    public IEnumerable<(string Sender, string Why, long Count)> TakeDue(TimeSpan now)
    {
        foreach (
            var ((sender, why), entry) in _entries.Where(pair =>
                pair.Value.Count > pair.Value.Reported && (pair.Value.At is not { } at || now - at >= s_pause)
            )
        )
        {
            entry.Reported = entry.Count;
            entry.At = now;
            yield return (sender, why, entry.Count);
        }
    }

    private sealed class Entry
    {
        public long Count { get; set; }

        public long Reported { get; set; }

        public TimeSpan? At { get; set; }
    }
}
