using System.Text;
using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Writes;

namespace FlameEdge.Tests.Live.History;

/// <summary>The history is a record: it has each peak and each change of a state, at its own time.</summary>
public sealed class RecordTests
{
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(1)]
    [InlineData(20)]
    public async Task One_high_reading_is_in_each_chart_of_its_minute_after_a_restart(int samplesOfWindow)
    {
        var pump = new RecordedPump(["heat"], samplesOfWindow);
        await pump.Agent.PlayAsync(3 * s_minute, s_second, () => pump.Send(pump.Now, pump.Now == s_start.AddSeconds(85) ? 90 : 40));
        await pump.RestartAsync();

        foreach (var words in (string[])["7d", "1h brief", "30d hourly", "2s until 2026-03-02T00:01:26Z"])
        {
            Assert.InRange((await pump.ChartAsync(words)).Max(static row => row.High), 90, 90.5);
        }

        Assert.Equal(40 + (50 / 60.0), (await pump.ChartAsync("7d"))[1].Mean, tolerance: 0.1);
    }

    [Fact]
    public async Task A_backlog_that_a_new_device_begins_with_is_at_its_own_times()
    {
        var pump = new RecordedPump(["heat"]);
        pump.Agent.Time.Advance(TimeSpan.FromHours(1));
        Enumerable.Range(1, 31).ToList().ForEach(minute => pump.Send(s_start.AddMinutes(minute), minute));
        var expected = Enumerable.Range(1, 31).Select(static minute => (s_start.AddMinutes(minute), (float)minute));

        Assert.Equal(expected, (await pump.ChartAsync("2h")).Select(static row => (row.Time, row.Mean)));
        await pump.RestartAsync();
        Assert.Equal(expected, (await pump.ChartAsync("2h")).Select(static row => (row.Time, row.Mean)));
    }

    [Theory]
    [InlineData(-3600)]
    [InlineData(3600)]
    [InlineData(-100_000_000)]
    public async Task The_steady_lag_of_a_wrong_clock_is_subtracted(int seconds)
    {
        var pump = new RecordedPump(["heat"]);

        await pump.Agent.PlayAsync(10 * s_minute, s_minute, () => pump.Send(pump.Now.AddSeconds(seconds), 40));

        var times = (await pump.ChartAsync("7d")).Select(static row => row.Time);
        Assert.Equal(Enumerable.Range(1, 10).Select(static minute => s_start.AddMinutes(minute)), times);
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(5, false)]
    [InlineData(1, true)]
    public async Task A_backlog_of_close_readings_is_at_its_own_times(int step, bool isKnown)
    {
        var pump = new RecordedPump(["heat"]);
        await pump.Agent.PlayAsync(s_minute, s_second, isKnown ? () => pump.Send(pump.Now, 40) : null);
        await pump.RestartAsync();
        pump.Agent.Time.Advance(15 * s_minute);
        for (var second = 60 + step; second <= 960; second += step)
        {
            pump.Send(s_start.AddSeconds(second), second == 330 ? 90 : 40);
        }

        await AssertPeakAsync(pump, s_start.AddSeconds(330));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(180)]
    [InlineData(3600)]
    [InlineData(-3600)]
    [InlineData(-826_000_000)]
    public async Task What_has_waited_at_the_broker_is_at_its_true_time_whatever_the_clock_shows(int ahead)
    {
        var pump = new RecordedPump(["heat"]);
        await pump.Agent.PlayAsync(s_minute, s_second, () => pump.Send(pump.Now.AddSeconds(ahead), 40));
        await pump.Agent.StopAsync();
        pump.Agent.Time.Advance(5 * s_minute);
        await pump.Agent.StartAsync();
        for (var second = 61; second <= 360; second++)
        {
            pump.Send(s_start.AddSeconds(second + ahead), second == 150 ? 90 : 40, hasWaited: true);
        }

        await AssertPeakAsync(pump, s_start.AddSeconds(150));
    }

    [Fact]
    public async Task What_has_waited_at_the_broker_has_its_arrival_if_an_unknown_clock_is_ahead()
    {
        var pump = new RecordedPump(["heat"]);
        pump.Send(s_start.AddHours(1), 90, hasWaited: true);

        await AssertPeakAsync(pump, s_start);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(10, 0)]
    [InlineData(1, 4)]
    public async Task A_clock_that_is_corrected_by_hours_moves_no_peak(int step, int hoursOff)
    {
        var pump = new RecordedPump(["heat"]);
        await pump.Agent.PlayAsync(2 * s_minute, step * s_second, () => pump.Send(pump.Now.AddHours(3), 40));
        pump.Agent.Time.Advance(TimeSpan.FromHours(hoursOff));
        var peak = pump.Now.AddSeconds(20);
        await pump.Agent.PlayAsync(2 * s_minute, step * s_second, () => pump.Send(pump.Now, pump.Now == peak ? 90 : 40));

        await AssertPeakAsync(pump, peak);
    }

    [Theory]
    [InlineData(5000)]
    [InlineData(1e9f)]
    [InlineData(3e38f)]
    public async Task An_outlier_leaves_the_other_minutes_of_its_part_as_they_were(float outlier)
    {
        var pump = new RecordedPump(["heat"]);
        await pump.Agent.PlayAsync((10 * s_minute) - (10 * s_second), 10 * s_second, () =>
            pump.Send(pump.Now, pump.Now == s_start.AddMinutes(5) ? outlier : 40 + (pump.Now.Second / 10 % 3))
        );
        await pump.RestartAsync();

        var others = (await pump.ChartAsync("7d")).Where(static row => row.Time.Minute is not (0 or 5));
        Assert.Equal(Enumerable.Repeat((40f, 41f, 42f), 8), others.Select(static row => (row.Low, row.Mean, row.High)));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    public async Task The_last_readings_of_an_unfinished_window_are_drawn_but_not_learned(int silentMinutes)
    {
        var pump = new RecordedPump(["heat"], samples: 10);
        await pump.Agent.PlayAsync(27 * s_second, s_second, () => pump.Send(pump.Now, pump.Now.Second > 22 ? 90 : 40));
        await pump.Agent.PlayAsync(silentMinutes * s_minute, 10 * s_second);

        Assert.Equal(silentMinutes > 0 ? 90 : 40, (await pump.ChartAsync("1h")).Max(static row => row.High));
        Assert.Equal([40, 40], pump.Agent.Monitor.Recent.With([], "pump", s_start, pump.Now).Select(static row => row.Values[0]));
        await AssertPeakAsync(pump, s_start);
    }

    [Fact]
    public async Task A_clock_that_stands_still_gives_way_to_the_time_of_arrival()
    {
        var pump = new RecordedPump(["heat"]);

        await pump.Agent.PlayAsync(10 * s_minute, s_minute, () => pump.Send(s_start, pump.Now.Minute));

        // The second reading could have been the start of a backlog.
        var later = (await pump.ChartAsync("7d")).Skip(2).Select(static row => (row.Time.Minute, (int)row.Mean));
        Assert.Equal(Enumerable.Range(3, 8).Select(static minute => (minute, minute)), later);
    }

    [Fact]
    public async Task Each_change_of_a_state_outlasts_a_restart_and_a_flapping_one_becomes_unknown()
    {
        var pump = new RecordedPump(["heat"]);
        var count = 0;
        await pump.Agent.PlayAsync(10 * s_minute, s_second, () =>
            pump.Agent.Send(
                "hall/pump",
                $$"""{"t":{{pump.Now.ToUnixTimeSeconds()}},"heat":1,"door":"{{(count++ % 2 == 0 ? "open" : "closed")}}"}"""
            )
        );
        await pump.RestartAsync();

        var changes = (await pump.AskAsync("1h"))["changes"].Select(static change => change!.ToJsonString()).ToList();

        Assert.Equal(["""["2026-03-02T00:00:01Z","door","open"]""", """["2026-03-02T00:00:02Z","door","closed"]"""], changes[..2]);
        Assert.Equal((289, """["2026-03-02T00:04:49Z","door",null]"""), (changes.Count, changes[^1]));

        await pump.Agent.PlayAsync(TimeSpan.FromDays(9), TimeSpan.FromHours(12));
        Assert.Equal("closed", (string?)Assert.Single((await pump.AskAsync("1h"))["changes"])![2]);
    }

    [Fact]
    public async Task The_fits_of_a_new_device_search_for_no_earlier_history()
    {
        await using var state = new CountingStore(new MemoryStateStore());
        var pump = new RecordedPump(["heat"], state: state);
        await pump.Agent.TurnAsync();
        var reads = 0;
        state.Reading = () => reads++;

        await pump.Agent.PlayAsync(20 * s_minute, 10 * s_second, () => pump.Send(pump.Now, pump.Now.Second));

        Assert.NotEmpty(pump.Agent.Monitor.Overview.UsualOf("pump"));
        Assert.InRange(reads, 1, 100);
    }

    [Fact]
    public async Task Parts_and_days_of_release_0_5_open_whole_and_take_new_rows()
    {
        // The floats are 40 and 90. The day's range is 0 to 254, so each byte is its own figure.
        var state = new MemoryStateStore();
        string[] values = ["heat mean"];
        var form = new HistoryForms(state, "pumps", values).KeyOf(values);
        var number = HistoryPart.NumberOf(s_start);
        var rows = Convert.ToBase64String(Convert.FromHexString("E80300000000002042" + "48EE0000010000B442"));
        var figures = Convert.ToBase64String(Convert.FromHexString("0000000000007E43" + "28055A1E32"));
        await PutAsync(
            "live_history",
            number % 1008,
            $$"""{"form":"{{form}}","number":{{number}},"rows":"{{rows}}","modes":[null,"RUN"]}"""
        );
        await PutAsync("live_hours", (number / 144) - 20, $$"""{"form":"{{form}}","hours":"Aw==","figures":"{{figures}}"}""");
        var history = new LiveHistory(state, "pumps", values);
        await history.AddAsync([("pump", new(s_start.AddMinutes(2), [41], IsUnusual: false))], CancellationToken.None);

        history = new(state, "pumps", values);
        var read = await history.ReadAsync("pump", s_start, s_start.AddHours(1), CancellationToken.None);
        var hours = new HourHistory(state, "pumps", values, history);
        var hour = Assert.Single(
            await hours.ReadAsync("pump", s_start.AddDays(-20), s_start.AddDays(-19), s_start, [], CancellationToken.None)
        );

        Assert.Equal(
            [(1, 40f, false, null), (61, 90f, true, "RUN"), (120, 41f, false, null)],
            read.Select(static row => ((int)(row.Time - s_start).TotalSeconds, row.Values[0], row.IsUnusual, row.Mode))
        );
        Assert.Equal((40f, 5f, 90f, 30f), (hour.Means[0], hour.Extremes.Lows[0], hour.Extremes.Highs[0], hour.Usual.Lows[0]));

        ValueTask PutAsync(string collection, long key, string json) =>
            state.CommitAsync([new(collection, $"pumps.pump.{key}", Encoding.UTF8.GetBytes(json))], CancellationToken.None);
    }

    [Fact]
    public async Task A_dataset_that_is_short_of_space_keeps_each_window_and_the_peak_of_five_minutes()
    {
        var state = new MemoryStateStore();
        string[] values = [.. Enumerable.Range(0, 2000).Select(static value => $"{value}")];
        var history = new LiveHistory(state, "pumps", values);
        for (var minute = 0; minute < 10; minute++)
        {
            HistoryRow[] windows = [Window(minute, minute), Window(minute, minute == 3 ? 64 : minute)];
            await history.AddAsync([("pump", windows[0] with { Spread = RowSum.Of(windows) })], CancellationToken.None);
        }

        var (rows, _) = await new LiveHistory(state, "pumps", values).ReadWholeAsync(
            "pump",
            s_start,
            s_start.AddHours(1),
            CancellationToken.None
        );

        Assert.Equal(Enumerable.Range(0, 10), rows.Select(static row => (int)row.Values[0]));
        Assert.Equal([64, 9], rows.Select(static row => row.Spread?.Highs[0]).OfType<float>());
        var part = Assert.Single(await state.ListAsync(LiveHistory.Collection, CancellationToken.None));
        Assert.InRange(part.Value.Length, 1, HistoryPart.BytesOfWindows(values.Length) * 4 / 3);

        HistoryRow Window(int minute, float value) => new(s_start.AddMinutes(minute), [.. values.Select(_ => value)], IsUnusual: false);
    }

    private static async Task AssertPeakAsync(RecordedPump pump, DateTimeOffset time)
    {
        await pump.RestartAsync();
        var peak = Assert.Single(await pump.ChartAsync("7d"), static row => row.High >= 90);
        Assert.Equal(MinuteChoice.MinuteOf(time), MinuteChoice.MinuteOf(peak.Time));
    }
}
