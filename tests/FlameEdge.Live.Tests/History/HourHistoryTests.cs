using FlameEdge.Live.Detecting;
using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Tests.Live.Writes;

namespace FlameEdge.Tests.Live.History;

/// <summary>Hourly figures outlast the windows that they come from, in bounded room.</summary>
public sealed class HourHistoryTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private static readonly OperatingMode[] s_modes = [new() { Lows = [0], Highs = [254] }];
    private readonly MemoryStateStore _state = new();
    private readonly List<string> _log = [];
    private LiveHistory _windows;
    private HourHistory _hours;

    public HourHistoryTests() => (_windows, _hours) = Start("x");

    [Fact]
    public async Task The_figures_of_an_hour_survive_a_long_stop_and_a_change_of_the_fields()
    {
        await DayAsync(0, 1);
        await AddAsync(s_start.AddDays(1).AddHours(3), 10, 20, 60);
        await AddAsync(s_start.AddDays(1).AddHours(5), float.NaN);

        (_windows, _hours) = Start("new", "x");
        await TurnAsync(s_start.AddDays(100));
        var hours = await ReadAsync(s_start.AddDays(1), s_start.AddDays(2), now: s_start.AddDays(100));

        Assert.Equal([s_start.AddHours(27), s_start.AddHours(29)], hours.Select(static hour => HourFigures.StartOf(hour.Hour)));
        Assert.True(float.IsNaN(hours[0].Means[0]));
        Assert.Equal(30, hours[0].Means[1], tolerance: 50 / 500f);
        Assert.Equal((10f, 60f), (hours[0].Extremes.Lows[1], hours[0].Extremes.Highs[1]));
        Assert.Equal([float.NaN, float.NaN], hours[1].Means);
        var older = Assert.Single(await ReadAsync(s_start, s_start.AddHours(23), s_start.AddDays(100)));
        Assert.Equal([float.NaN, 1], older.Means);
    }

    [Fact]
    public async Task Four_hundred_days_stay_with_their_usual_ranges_until_the_device_is_forgotten()
    {
        for (var day = 0; day < 410; day++)
        {
            await DayAsync(day, day % 200);
        }

        var now = s_start.AddDays(410);
        var days = await ReadAsync(now.AddDays(-400), now, now);

        Assert.Equal(Enumerable.Range(10, 400).Select(static day => day % 200f), days.Select(static day => day.Means[0]));
        Assert.All(days, static day => Assert.Equal((0f, 254f), (day.Usual.Lows[0], day.Usual.Highs[0])));
        Assert.Equal(401, await StoredAsync());
        Assert.Empty(_log);
        await Start("x").Hours.DropAsync("mill", CancellationToken.None);
        Assert.Equal(0, await StoredAsync());
    }

    [Theory]
    [InlineData(-20_000)]
    [InlineData(401)]
    [InlineData(20_000)]
    public async Task A_wrong_clock_removes_nothing_and_stops_nothing(int wrongDay)
    {
        await DayAsync(0, 1);
        await DayAsync(wrongDay, 99);
        await DayAsync(1, 2);

        var hours = await ReadAsync(s_start, s_start.AddDays(2), now: s_start.AddDays(30));

        Assert.Equal([1f, 2f], hours.Select(static hour => hour.Means[0]));
    }

    [Fact]
    public async Task Many_devices_with_many_values_keep_fewer_days()
    {
        (_windows, _hours) = Start([.. Enumerable.Range(0, 100).Select(static value => $"{value}")]);
        for (var day = 0; day < 20; day++)
        {
            await _windows.AddAsync([("mill", new(s_start.AddDays(day), new float[100], false))], CancellationToken.None);
            await TurnAsync(s_start.AddDays(day + 1), devices: 256);
        }

        // A whole day of 100 values takes 12.9 kB, and a third of a device's space is 76 kB. The newest day comes on top.
        Assert.Equal(5 + 1, await StoredAsync());
        Assert.Equal(5 + 1, _windows.Space.DaysStored);
        Assert.StartsWith(
            "'mills' has space for 5 days of hourly figures of its 256 devices",
            Assert.Single(_log),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Windows_of_a_recording_are_taken_in_after_the_agent_has_run()
    {
        await DayAsync(3, 1);
        await AddAsync(s_start.AddDays(1), 7);

        await _hours.RedoAsync(CancellationToken.None);
        (_windows, _hours) = Start("x");
        await TurnAsync(s_start.AddDays(4));

        Assert.Equal([7f, 1f], (await ReadAsync(s_start, s_start.AddDays(4), s_start.AddDays(30))).Select(static hour => hour.Means[0]));
    }

    [Fact]
    public async Task A_late_row_joins_the_figures_of_a_day_that_is_stored_already()
    {
        await DayAsync(0, 1);
        var now = s_start.AddDays(1.5);

        await _hours.ReopenAsync(s_start.AddDays(0.5), now, devices: 1, CancellationToken.None);
        await _windows.AddAsync([("mill", new(s_start.AddDays(0.5), [65], false) { Arrival = now })], CancellationToken.None);
        await _hours.TurnAsync(now, 1, () => ["mill"], _ => [new() { Lows = [60], Highs = [70] }], CancellationToken.None);

        var hour = Assert.Single(await ReadAsync(s_start, now, now: s_start.AddDays(30)));
        Assert.Equal((0f, 254f), (hour.Usual.Lows[0], hour.Usual.Highs[0]));
        Assert.InRange(hour.Extremes.Lows[0], 0, 1);
        Assert.InRange(hour.Extremes.Highs[0], 65, 66);
    }

    [Fact]
    public async Task The_first_figures_of_new_devices_need_no_search_of_the_week_before_them()
    {
        await using var state = new CountingStore(_state);
        _windows = new(state, "mills", ["x"]);
        _hours = new(state, "mills", ["x"], _windows);
        _windows.NoteNew("mill");
        _windows.NoteNew("silent");
        await AddAsync(s_start.AddMinutes(-30), 7);
        var reads = 0;
        state.Reading = () => reads++;

        for (var turn = 0; turn < 2; turn++)
        {
            await _hours.TurnAsync(s_start.AddMinutes(10), 2, static () => ["silent", "mill"], static _ => s_modes, CancellationToken.None);
        }

        // The six parts of one hour, the day of its figures, and the index.
        Assert.InRange(reads, 1, 8);
        var hour = Assert.Single(await ReadAsync(s_start.AddDays(-1), s_start, now: s_start.AddDays(30)));
        Assert.Equal([7], hour.Means);
    }

    private (LiveHistory Windows, HourHistory Hours) Start(params string[] values)
    {
        var windows = new LiveHistory(_state, "mills", values);
        return (windows, new(_state, "mills", values, windows) { Report = _log.Add });
    }

    // One window at noon, and a turn after the next midnight.
    private async Task DayAsync(int day, float value)
    {
        await AddAsync(s_start.AddDays(day + 0.5), value);
        await TurnAsync(s_start.AddDays(day + 1));
    }

    private async Task AddAsync(DateTimeOffset first, params float[] values)
    {
        foreach (var (minute, value) in values.Index())
        {
            await _windows.AddAsync([("mill", new(first.AddMinutes(minute), [value], false))], CancellationToken.None);
        }
    }

    private Task TurnAsync(DateTimeOffset midnight, int devices = 1) =>
        _hours.TurnAsync(midnight.AddMinutes(10), devices, static () => ["mill"], static _ => s_modes, CancellationToken.None);

    private Task<IReadOnlyList<HourFigures>> ReadAsync(DateTimeOffset from, DateTimeOffset to, DateTimeOffset now) =>
        _hours.ReadAsync("mill", from, to, now, s_modes, CancellationToken.None);

    private async Task<int> StoredAsync() => (await _state.ListAsync(HourHistory.Collection, CancellationToken.None)).Count;
}
