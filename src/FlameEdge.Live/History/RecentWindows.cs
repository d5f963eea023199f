using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Keeps every window of a dataset's last six hours in memory, within 8 MB. The oldest are removed first. Thread-safe.</summary>
/// <param name="valueCount">Values of a window.</param>
internal sealed class RecentWindows(int valueCount)
{
    private const int MaxBytes = 8 << 20;

    // The bytes for an entry, its array's header, and its slot in a queue that may be half empty.
    private const int BytesBesideValues = 120;
    private static readonly TimeSpan s_kept = TimeSpan.FromHours(6);
    private readonly Lock _gate = new();
    private readonly int _capacity = Math.Max(1, MaxBytes / (BytesBesideValues + (valueCount * sizeof(float))));
    private Queue<Entry> _entries = [];

    /// <summary>Adds a device's newest window.</summary>
    /// <param name="level">The device as a topic level.</param>
    /// <param name="now">The time on a monotonic clock.</param>
    public void Add(string level, HistoryRow row, TimeSpan now)
    {
        lock (_gate)
        {
            while (_entries.TryPeek(out var oldest) && (_entries.Count >= _capacity || now - oldest.At > s_kept))
            {
                _entries.Dequeue();
            }

            _entries.Enqueue(
                new(level, row.Time, now, row.Values)
                {
                    IsUnusual = row.IsUnusual,
                    Samples = row.Samples,
                    ShowsFault = row.ShowsFault,
                    Mode = row.Mode,
                }
            );
        }
    }

    /// <summary>
    /// Merges a device's windows in memory with stored ones of the same period, the oldest first. A window that is in both counts once.
    /// </summary>
    public IReadOnlyList<HistoryRow> With(IEnumerable<HistoryRow> stored, string level, DateTimeOffset from, DateTimeOffset to)
    {
        List<HistoryRow> rows;
        lock (_gate)
        {
            rows =
            [
                .. Within(level, from, to)
                    .Select(static entry => new HistoryRow(entry.Time, entry.Values, entry.IsUnusual)
                    {
                        Samples = entry.Samples,
                        ShowsFault = entry.ShowsFault,
                        Mode = entry.Mode,
                    }),
            ];
        }

        // The history stores milliseconds. Windows of one message may share a time, so only stored ones are left out.
        var times = rows.Select(static row => row.Time.ToUnixTimeMilliseconds()).ToHashSet();
        rows.AddRange(stored.Where(row => times.Add(row.Time.ToUnixTimeMilliseconds())));
        return [.. rows.OrderBy(static row => row.Time)];
    }

    /// <summary>Marks a device's windows in a period as unusual or usual.</summary>
    public void Mark(string level, DateTimeOffset from, DateTimeOffset to, bool isUnusual)
    {
        lock (_gate)
        {
            foreach (var entry in Within(level, from, to))
            {
                entry.IsUnusual = isUnusual;
            }
        }
    }

    /// <summary>Removes a device's windows.</summary>
    public void Forget(string level)
    {
        lock (_gate)
        {
            _entries = new(_entries.Where(entry => entry.Level != level));
        }
    }

    private IEnumerable<Entry> Within(string level, DateTimeOffset from, DateTimeOffset to) =>
        _entries.Where(entry => entry.Level == level && entry.Time >= from && entry.Time <= to);

    private sealed record Entry(string Level, DateTimeOffset Time, TimeSpan At, float[] Values)
    {
        public bool IsUnusual { get; set; }

        public float[]? Samples { get; init; }

        public bool ShowsFault { get; init; }

        public string? Mode { get; init; }
    }
}
