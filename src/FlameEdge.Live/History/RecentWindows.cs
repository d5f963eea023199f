using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Keeps every window of a dataset's last six hours in memory, within 8 MB. Thread-safe.</summary>
/// <remarks>If that is full, the devices that take the most lose their oldest windows. So a fast device displaces no slow one.</remarks>
/// <param name="values">The names of a window's values.</param>
/// <param name="samples">The raw samples of a window.</param>
internal sealed class RecentWindows(IReadOnlyList<string> values, int samples = 0)
{
    private const int MaxBytes = 8 << 20;

    // Making room looks at all devices, so it frees this much at once.
    private const int FreedAtOnce = MaxBytes / 128;

    // The bytes for an entry, its array's header, and its slot in a queue that may be half empty. A spread takes about as many again.
    private const int BytesBesideValues = 120;
    private static readonly TimeSpan s_kept = TimeSpan.FromHours(6);
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Device> _devices = new(StringComparer.Ordinal);
    private TimeSpan _now;
    private long _bytes;

    /// <summary>Adds a device's newest window.</summary>
    /// <param name="level">The device as a topic level.</param>
    /// <param name="now">The time on a monotonic clock.</param>
    public void Add(string level, HistoryRow row, TimeSpan now)
    {
        var bytes = BytesBesideValues + ((values.Count + samples) * sizeof(float));
        bytes += row.Spread is null ? 0 : BytesBesideValues + (2 * values.Count * sizeof(float));
        lock (_gate)
        {
            if (!_devices.TryGetValue(level, out var device))
            {
                _devices[level] = device = new();
            }

            _now = now;
            device.Entries.Enqueue(new(values, bytes) { Row = row, At = now });
            device.Bytes += bytes;
            _bytes += bytes;
            Trim(device, long.MaxValue);
            if (_bytes > MaxBytes)
            {
                MakeRoom();
            }
        }
    }

    /// <summary>Takes over the windows of the monitor that new settings have ended. They keep their fields, but no raw samples.</summary>
    public void Continue(RecentWindows former)
    {
        lock (_gate)
        {
            foreach (var (level, device) in former._devices)
            {
                foreach (var entry in device.Entries)
                {
                    entry.At -= former._now;
                    entry.Row = entry.Row with { Samples = null, ShowsFault = false };
                }

                _devices[level] = device;
                _bytes += device.Bytes;
            }
        }
    }

    /// <summary>
    /// Merges a device's windows in memory with stored ones of the same period, the oldest first. A window that is in both counts once.
    /// </summary>
    public IReadOnlyList<HistoryRow> With(IEnumerable<HistoryRow> stored, string level, DateTimeOffset from, DateTimeOffset to)
    {
        // The history stores milliseconds. Windows of one message may share a time, so only stored ones are left out.
        var rows = RowsOf(level, from, to).Rows.FindAll(static row => row.Spread is null || ValuePlaces.HasWindow(row));
        var times = rows.Select(static row => row.Time.ToUnixTimeMilliseconds()).ToHashSet();
        rows.AddRange(stored.Where(row => times.Add(row.Time.ToUnixTimeMilliseconds())));
        return [.. rows.OrderBy(static row => row.Time)];
    }

    /// <summary>Merges like <see cref="With"/>, but a stored minute gives way only if all its windows are in memory.</summary>
    public IReadOnlyList<HistoryRow> WithMinutes(IEnumerable<HistoryRow> stored, string level, DateTimeOffset from, DateTimeOffset to)
    {
        var (rows, lostMinute) = RowsOf(level, from, to);
        var times = rows.Select(static row => row.Time.ToUnixTimeMilliseconds()).ToHashSet();
        rows.AddRange(
            stored.Where(row =>
                times.Add(row.Time.ToUnixTimeMilliseconds()) || (row.Spread?.Count > 1 && MinuteChoice.MinuteOf(row.Time) <= lostMinute)
            )
        );
        return [.. rows.OrderBy(static row => row.Time)];
    }

    /// <summary>Marks a device's windows in a period as unusual or usual.</summary>
    public void Mark(string level, DateTimeOffset from, DateTimeOffset to, bool isUnusual) =>
        Change(level, from, to, row => row with { IsUnusual = isUnusual });

    /// <summary>Gives a device's windows from a time on an earlier time, and returns them.</summary>
    public List<HistoryRow> MoveBack(string level, DateTimeOffset from, TimeSpan by) =>
        Change(level, from, DateTimeOffset.MaxValue, row => row with { Time = row.Time - by });

    /// <summary>Removes a device's windows.</summary>
    public void Forget(string level)
    {
        lock (_gate)
        {
            _bytes -= _devices.Remove(level, out var device) ? device.Bytes : 0;
        }
    }

    private List<HistoryRow> Change(string level, DateTimeOffset from, DateTimeOffset to, Func<HistoryRow, HistoryRow> change)
    {
        lock (_gate)
        {
            var entries = Within(level, from, to);
            entries.ForEach(entry => entry.Row = change(entry.Row));
            return entries.ConvertAll(static entry => entry.Row);
        }
    }

    private (List<HistoryRow> Rows, long LostMinute) RowsOf(string level, DateTimeOffset from, DateTimeOffset to)
    {
        lock (_gate)
        {
            var forms = Within(level, from, to).GroupBy(static entry => entry.Names, static entry => entry.Row);
            List<HistoryRow> rows = [.. forms.SelectMany(form => ValuePlaces.Narrow([.. form], form.Key, values))];
            return (rows, _devices.GetValueOrDefault(level)?.LostMinute ?? long.MinValue);
        }
    }

    private List<Entry> Within(string level, DateTimeOffset from, DateTimeOffset to)
    {
        if (!_devices.TryGetValue(level, out var device))
        {
            return [];
        }

        Trim(device, long.MaxValue);
        return [.. device.Entries.Where(entry => entry.Time >= from && entry.Time <= to)];
    }

    // Each device gets an equal share, and what the small ones leave of theirs.
    private void MakeRoom()
    {
        long room = MaxBytes - FreedAtOnce;
        var left = _devices.Count;
        foreach (var device in _devices.Values.OrderBy(static device => device.Bytes))
        {
            Trim(device, room / left--);
            room -= device.Bytes;
            if (device.Entries.Capacity > 4 * device.Entries.Count)
            {
                device.Entries.TrimExcess();
            }
        }
    }

    private void Trim(Device device, long maxBytes)
    {
        while (device.Entries.TryPeek(out var oldest) && (device.Bytes > maxBytes || _now - oldest.At > s_kept))
        {
            device.Entries.Dequeue();
            device.Bytes -= oldest.Bytes;
            device.LostMinute = Math.Max(device.LostMinute, MinuteChoice.MinuteOf(oldest.Time));
            _bytes -= oldest.Bytes;
        }
    }

    private sealed class Device
    {
        public Queue<Entry> Entries { get; } = [];

        public long Bytes { get; set; }

        // The newest minute of which a window was removed.
        public long LostMinute { get; set; } = long.MinValue;
    }

    // It holds the parts of a row, which take half the memory of one.
    private sealed class Entry(IReadOnlyList<string> names, int bytes)
    {
        private long _ticks;
        private float[] _values = [];
        private float[]? _samples;
        private string? _mode;
        private RowSpread? _spread;
        private bool _isUnusual;
        private bool _showsFault;

        public IReadOnlyList<string> Names => names;

        public int Bytes => bytes;

        public TimeSpan At { get; set; }

        public DateTimeOffset Time => new(_ticks, TimeSpan.Zero);

        public HistoryRow Row
        {
            get =>
                new(Time, _values, _isUnusual)
                {
                    Samples = _samples,
                    ShowsFault = _showsFault,
                    Mode = _mode,
                    Spread = _spread,
                };
            set
            {
                _ticks = value.Time.UtcTicks;
                _values = value.Values;
                _samples = value.Samples;
                _mode = value.Mode;
                _spread = value.Spread;
                _isUnusual = value.IsUnusual;
                _showsFault = value.ShowsFault;
            }
        }
    }
}
