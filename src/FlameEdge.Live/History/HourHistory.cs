using System.Text.Json;
using FlameEdge.Files;
using FlameEdge.Live.Detecting;
using FlameEdge.State;

namespace FlameEdge.Live.History;

/// <summary>Stores hourly figures of a dataset's devices for 400 days, or for as many as fit. Not thread-safe.</summary>
/// <remarks>
/// It computes them from the stored windows after each day, so nothing waits in memory and a restart loses nothing. Days are removed by
/// their count and not by their age, so a wrong clock removes only as many days as it adds.
/// </remarks>
/// <param name="values">The names of a window's values. A day also keeps the figures of former fields.</param>
/// <param name="windows">The stored windows of the last days.</param>
internal sealed class HourHistory(IStateStore state, string dataset, IReadOnlyList<string> values, IWindowHistory windows)
{
    /// <summary>The collection of the days. Each can be read without the others.</summary>
    public const string Collection = "live_hours";

    /// <summary>How far back the figures reach.</summary>
    public static readonly TimeSpan Remembered = TimeSpan.FromDays(MaxDays);

    /// <summary>The days that stay if there is room.</summary>
    public const int MaxDays = 400;

    private const int Day = HourFigures.PerDay;
    private const int Week = 7 * Day;

    // A turn reads about this many days of windows, so that alarms are not delayed. They share one write.
    private const int DaysAtOnce = 8;

    // The last window of an hour is stored a little after that hour.
    private static readonly TimeSpan s_late = TimeSpan.FromMinutes(5);
    private static readonly int[] s_steps = [1, 2, 3, 4, 6, 12, Day];
    private readonly HistoryForms _forms = new(state, dataset, values);
    private HourIndex? _index;
    private Pass? _pass;
    private int _reportedDays = MaxDays;

    /// <summary>Receives a line for the log when figures are deleted for lack of space.</summary>
    public Action<string>? Report { get; init; }

    /// <summary>The hours that one row stands for in a reply about a period of this length.</summary>
    public static int StepOf(TimeSpan length) =>
        s_steps.FirstOrDefault(step => (length.TotalHours / step) + 2 <= HistoryParts.MaxRows, Day);

    /// <summary>The number of days that fit on the disk.</summary>
    public int DaysKept(int devices) => windows.Space.DaysKept(devices);

    /// <summary>Stores the figures of a few devices, if any are due.</summary>
    /// <param name="devices">The number of devices.</param>
    /// <param name="levels">Lists the devices as topic levels.</param>
    /// <param name="modesOf">Returns the operating modes of a device.</param>
    public async Task TurnAsync(
        DateTimeOffset now,
        int devices,
        Func<IReadOnlyList<string>> levels,
        Func<string, OperatingMode[]> modesOf,
        CancellationToken cancellationToken
    )
    {
        var index = await IndexAsync(cancellationToken);
        var hour = HourFigures.HourOf(now - s_late);
        if (_pass is null && IsDue(index.Done, hour, devices))
        {
            var days = DaysKept(devices);
            var expired = index.Days[..Math.Max(0, index.Days.Length - days)];
            _pass = new(FirstOpen(index, hour), hour, expired, days > 0, [.. levels()]);
            if (expired.Length > 0 && days < _reportedDays)
            {
                _reportedDays = days;
                Report?.Invoke(
                    $"'{dataset}' has space for {days} days of hourly figures of its {devices} devices, so older ones are deleted; "
                        + "to keep more, divide the devices among several datasets"
                );
            }
        }

        if (_pass is { } pass)
        {
            index = await ContinueAsync(pass, index, modesOf, cancellationToken);
        }

        windows.Space.DaysStored = index.Days.Length;
    }

    /// <summary>A device's figures in a period, the oldest first, in steps of <see cref="StepOf"/>.</summary>
    public async Task<IReadOnlyList<HourFigures>> ReadAsync(
        string level,
        DateTimeOffset from,
        DateTimeOffset to,
        DateTimeOffset now,
        OperatingMode[] modes,
        CancellationToken cancellationToken
    )
    {
        var step = StepOf(to - from);
        var first = HourFigures.HourOf(from) / step * step;
        var end = HourFigures.HourOf(to) + 1;
        var present = HourFigures.HourOf(now);
        var open = Math.Max(present - Week, FirstOpen(await IndexAsync(cancellationToken), present));
        var found = new List<HourFigures>();
        for (var day = first / Day; day * Day < end; day++)
        {
            var fresh = await ComputeAsync(level, day, open, end, modes, cancellationToken);
            var (names, all) = await WithStoredAsync(fresh, level, day, cancellationToken);
            var hours = names == values ? all : all.Select(new ValuePlaces(names, values).Pick);
            found.AddRange(HourFigures.InSteps(hours.Where(one => one.Hour >= first && one.Hour < end), step));
        }

        return found;
    }

    /// <summary>Forgets a device.</summary>
    public async Task DropAsync(string level, CancellationToken cancellationToken)
    {
        _pass?.Levels.Remove(level);
        if ((await IndexAsync(cancellationToken)).Days is [_, ..] days)
        {
            await state.CommitAsync([.. Deletions(level, days)], cancellationToken);
        }
    }

    /// <summary>Lets the next start compute the last seven days again, because their windows were replaced.</summary>
    public async Task RedoAsync(CancellationToken cancellationToken)
    {
        if (await IndexAsync(cancellationToken) is { Done: not null } index)
        {
            _index = index with { Done = null };
            await state.CommitAsync([ChangeOf(_index)], cancellationToken);
        }
    }

    /// <summary>Lets the hours from this time on be computed again, because late rows are about to join them.</summary>
    public async Task ReopenAsync(DateTimeOffset from, DateTimeOffset now, int devices, CancellationToken cancellationToken)
    {
        var index = await IndexAsync(cancellationToken);

        // An hour keeps its figures if some of its minutes are gone, or will be before it is computed.
        var hour = Math.Max(HourFigures.HourOf(from), HourFigures.HourOf(now - ReachOf(devices)) + 2);
        _pass = hour < _pass?.End ? null : _pass;
        if (hour < index.Done)
        {
            _index = index with { Done = hour };
            await state.CommitAsync(index.Days.Length > 0 ? [ChangeOf(_index)] : [], cancellationToken);
        }
    }

    private static long FirstOpen(HourIndex index, long hour) => index.Done is { } done && done <= hour + 1 ? done : hour - Week;

    private TimeSpan ReachOf(int devices) => TimeSpan.FromMinutes(HistoryPart.Minutes * windows.Space.PartsKept(devices));

    // With many devices and values the windows stay for less than a week, so their figures are stored more often.
    private bool IsDue(long? done, long hour, int devices)
    {
        var every = (long)Math.Clamp(ReachOf(devices).TotalHours / 2, 1, Day);
        return done is not { } last || hour < last || hour / every > last / every;
    }

    private async Task<HourIndex> ContinueAsync(
        Pass pass,
        HourIndex index,
        Func<string, OperatingMode[]> modesOf,
        CancellationToken cancellationToken
    )
    {
        var days = pass.Days();
        var levels = pass.Levels.Take(Math.Max(1, DaysAtOnce / Math.Max(1, days.Count))).ToList();
        var changes = new List<StateChange>();
        var written = new SortedSet<long>();
        foreach (var level in levels)
        {
            changes.AddRange(Deletions(level, pass.Expired));

            // The first pass covers a week, which a new fleet has never had.
            var first = index.Done is null ? Math.Max(pass.From, HourFigures.HourOf(windows.BeginningOf(level))) : pass.From;
            foreach (var day in days)
            {
                if (await ComputeAsync(level, day, first, pass.End, modesOf(level), cancellationToken) is { Hours: [_, ..] } fresh)
                {
                    var (names, hours) = await WithStoredAsync(fresh, level, day, cancellationToken);
                    changes.Add(new(Collection, KeyOf(level, day), HoursOfDay.Write(_forms.KeyOf(names), hours)));
                    changes.AddRange(names == values ? [] : [_forms.Change(names)]);
                    written.Add(day);
                }
            }
        }

        var isLast = levels.Count == pass.Levels.Count;
        var all = index.Days.Union(written);
        HourIndex next = isLast ? new(pass.End, [.. all.Except(pass.Expired)]) : new(index.Done, [.. all]);

        // A dataset that has never had figures needs no index.
        if (changes.Count > 0 || (isLast && index.Days.Length > 0))
        {
            await state.CommitAsync([.. changes, _forms.Change(values), ChangeOf(next)], cancellationToken);
        }

        _index = next;
        pass.Levels.RemoveRange(0, levels.Count);
        _pass = isLast ? null : pass;
        return next;
    }

    // The figures of a day's hours from one hour until before another, from the stored windows.
    private async Task<NamedHours> ComputeAsync(
        string level,
        long day,
        long first,
        long end,
        OperatingMode[] modes,
        CancellationToken cancellationToken
    )
    {
        var from = HourFigures.StartOf(Math.Max(first, day * Day));
        var to = HourFigures.StartOf(Math.Min(end, (day + 1) * Day)).AddTicks(-1);
        if (from >= to)
        {
            return new(values, []);
        }

        var (rows, others) = await windows.ReadWholeAsync(level, from, to, cancellationToken);
        return new(ValuePlaces.Join(values, others), [.. HourFigures.Of(rows, modes, values.Count)]);
    }

    private async Task<NamedHours> WithStoredAsync(NamedHours fresh, string level, long day, CancellationToken cancellationToken)
    {
        var stored = HoursOfDay.Read(await state.ReadAsync(Collection, KeyOf(level, day), cancellationToken));
        var storedNames = (stored is null ? null : await _forms.ReadAsync(stored.Form, cancellationToken)) ?? [];
        var names = ValuePlaces.Join(fresh.Names, storedNames);
        var older = (stored?.HoursOf(day) ?? []).Select(new ValuePlaces(storedNames, names).Pick).ToList();
        var hours = fresh.Hours.Select(new ValuePlaces(fresh.Names, names).Pick);

        // Late rows change an hour's values, but not what was usual then. Only replaced windows do that.
        var usual = older.Where(_ => _index?.Done is not null).ToDictionary(static one => one.Hour, static one => one.Usual);
        hours = hours.Select(one => usual.TryGetValue(one.Hour, out var then) ? one with { Usual = then } : one);
        return new(names, [.. hours.UnionBy(older, static one => one.Hour).OrderBy(static one => one.Hour)]);
    }

    private async ValueTask<HourIndex> IndexAsync(CancellationToken cancellationToken)
    {
        if (_index is null)
        {
            var json = await state.ReadAsync(HistoryForms.Collection, IndexKey, cancellationToken);
            _index = HistoryJson.Default.HourIndex.TryRead(json) is { Days: not null } stored ? stored : new(Done: null, []);
        }

        return _index;
    }

    private string IndexKey => $"{dataset}.hours";

    private StateChange ChangeOf(HourIndex index) =>
        new(HistoryForms.Collection, IndexKey, JsonSerializer.SerializeToUtf8Bytes(index, HistoryJson.Default.HourIndex));

    private IEnumerable<StateChange> Deletions(string level, long[] days) =>
        days.Select(day => new StateChange(Collection, KeyOf(level, day), null));

    private string KeyOf(string level, long day) => $"{dataset}.{level}.{day}";

    // The names begin with the present ones. They are the same object if there are no others.
    private sealed record NamedHours(IReadOnlyList<string> Names, List<HourFigures> Hours);

    // The work for the hours from one until before another, and the devices that still wait for it.
    private sealed record Pass(long From, long End, long[] Expired, bool HasRoom, List<string> Levels)
    {
        // After a long stop, only the days before that stop and the last week can have windows.
        public List<long> Days()
        {
            var first = From / Day;
            var last = (End - 1) / Day;
            long[] days = [first, first + 1, .. Enumerable.Range(0, (Week / Day) + 1).Select(back => last - back)];
            return [.. days.Where(day => HasRoom && day >= first && day <= last).Except(Expired).Order()];
        }
    }
}
