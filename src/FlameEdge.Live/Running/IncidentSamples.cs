using FlameEdge.Live.Devices;
using FlameEdge.Live.History;
using FlameEdge.Live.Samples;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Running;

/// <summary>Stores raw windows around each alarm and question, because people answer when memory has lost them. Not thread-safe.</summary>
internal sealed class IncidentSamples(DatasetMonitor monitor, MonitorHost host)
{
    /// <summary>The number of windows that are stored from before a cause, and also of the cause.</summary>
    public const int Windows = 40;

    // Very long windows get fewer, so that the store holds a few incidents.
    private const int MaxBytesOfSide = SampleStore.MaxBytes / 8;

    // Spares the flash memory when many devices have alarms all the time.
    private const int MaxBytesOfDay = 4 * SampleStore.MaxBytes;
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);

    // The further windows of a slow sensor are stored together.
    private static readonly TimeSpan s_apart = TimeSpan.FromMinutes(5);
    private readonly SampleStore _store = new(host.State, monitor.Terms.Dataset);
    private readonly Dictionary<(string Level, string Id), Progress> _open = [];
    private (long Began, long Bytes) _today = (host.Time.GetTimestamp(), 0);

    /// <summary>Stores the windows that are due, and removes old ones.</summary>
    /// <param name="isEnding">True before a stop, which makes all windows due.</param>
    public async Task TurnAsync(bool isEnding, CancellationToken cancellationToken)
    {
        var now = host.Time.GetUtcNow();
        await _store.ExpireAsync(now, cancellationToken);

        // Without classes, no answer makes a row.
        if (monitor.Terms is not { Raw.Form: var form, Classes.Count: > 0 })
        {
            return;
        }

        HashSet<Progress> present = [];
        foreach (var period in monitor.Lessons.OpenPeriods(now))
        {
            if (!_open.TryGetValue((period.Level, period.Id), out var progress))
            {
                progress = new(period, await _store.ListAsync(cancellationToken));
                _open[(period.Level, period.Id)] = progress;
            }

            progress.Period = period;
            present.Add(progress);
        }

        foreach (var (key, progress) in _open.ToList())
        {
            var isOver = !present.Contains(progress);
            if (isOver || isEnding || progress.LookedAt is not { } last || host.Time.GetElapsedTime(last) >= s_apart)
            {
                await StoreAsync(progress, form, cancellationToken);
            }

            if (isOver)
            {
                _open.Remove(key);
            }
        }
    }

    /// <summary>Adds the stored raw windows of a period to a device's other windows of that time. All are ordered by time.</summary>
    public async Task<IReadOnlyList<HistoryRow>> WithAsync(
        IReadOnlyList<HistoryRow> known,
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellationToken
    )
    {
        var stored = await _store.ReadAsync(level, from, to, monitor.Terms.Form, monitor.Terms.Raw?.Form, cancellationToken);
        if (stored.Count == 0)
        {
            return known;
        }

        // A window that is known already keeps its mark, which answers may have changed.
        var byTime = stored.ToLookup(static row => row.Time.ToUnixTimeMilliseconds());
        var times = known.Select(static row => row.Time.ToUnixTimeMilliseconds()).ToHashSet();
        return
        [
            .. known
                .Select(row => row with { Samples = row.Samples ?? byTime[row.Time.ToUnixTimeMilliseconds()].FirstOrDefault()?.Samples })
                .Concat(stored.Where(row => !times.Contains(row.Time.ToUnixTimeMilliseconds())))
                .OrderBy(static row => row.Time),
        ];
    }

    /// <summary>Forgets a device.</summary>
    public Task DropAsync(string level, CancellationToken cancellationToken) =>
        _store.RemoveAsync(entry => entry.Level == level, cancellationToken);

    private async Task StoreAsync(Progress progress, RowForm form, CancellationToken cancellationToken)
    {
        progress.LookedAt = host.Time.GetTimestamp();
        var most = Math.Clamp(MaxBytesOfSide / (form.Length * sizeof(float)), 1, Windows);
        if (progress.Shown >= most || !HasBytesLeft())
        {
            return;
        }

        // An alarm and a question are often about the same time, and no window is stored twice.
        var period = progress.Period;
        var stored = Array.FindAll(await _store.ListAsync(cancellationToken), entry => entry.Level == period.Level);
        var recent = monitor.Recent.With([], period.Level, DateTimeOffset.MinValue, period.To);
        var usual = recent.Where(row => progress.Shown == 0 && row.Time < period.From && !row.IsUnusual).TakeLast(most);
        HistoryRow[] before = [.. usual.Where(IsNew)];
        var shown = TimeSpread.Of([.. recent.Where(row => row.Time >= period.From && IsNew(row))], most - progress.Shown);
        if (before.Length + shown.Count > 0)
        {
            await CountAsync(_store.AddAsync(period, form, before, shown, cancellationToken));
            progress.Shown += shown.Count;
        }

        bool IsNew(HistoryRow row) =>
            row.Time.ToUnixTimeMilliseconds() is var time && !Array.Exists(stored, entry => time >= entry.From && time <= entry.To);
    }

    private bool HasBytesLeft()
    {
        if (host.Time.GetElapsedTime(_today.Began) >= s_day)
        {
            _today = (host.Time.GetTimestamp(), 0);
        }

        return _today.Bytes < MaxBytesOfDay;
    }

    private async Task CountAsync(Task<int> writing)
    {
        _today.Bytes += await writing;
        if (!HasBytesLeft())
        {
            host.Tell(
                $"the monitor of '{monitor.Terms.Dataset}' has stored {MaxBytesOfDay >> 20} MB of raw samples within a day, "
                    + "and stores no more until that day is over. Answer its alarms while they last"
            );
        }
    }

    // An earlier alarm of the incident, or an earlier run, may have stored windows of the period.
    private sealed class Progress(OpenPeriod period, SampleEntry[] stored)
    {
        public OpenPeriod Period { get; set; } = period;

        public int Shown { get; set; } =
            stored.Where(one => one.Level == period.Level && one.Period == period.Id).Sum(static one => one.Shown);

        public long? LookedAt { get; set; }
    }
}
