using CsCheck;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry.Readings;

/// <summary>Times are minutes. Most values are the true minute of their reading, so that a wrong place shows itself.</summary>
public sealed class ReadingOrderTests
{
    private const string Timed = "'filter':'s','fields':['v'],'timeField':'t','timeUnitSeconds':60,'features':['mean']";
    private const string Single = $"{Timed},'window':{{'samples':1}}";
    private const string Forecast = $"{Single},'label':{{'field':'v'}},'ahead':'1h','lags':['2h']";
    private const int Start = 100_000;

    [Theory]
    [InlineData("'window':{'samples':1}")]
    [InlineData("'window':{'samples':5,'step':2}")]
    [InlineData("'window':{'seconds':200}")]
    [InlineData("'window':{'samples':3},'counters':['v']")]
    public void Slightly_late_and_repeated_messages_give_the_same_windows_and_signs_of_life(string window) =>
        Gen.Select(Gen.Double[0, 3.9], Gen.Int[0, 5], Gen.Double[0, 20])
            .Array[60]
            .Seeded()
            .Sample(
                disturbances =>
                {
                    var calm = new PlayedIntake($"{Timed},{window}");
                    var disturbed = new PlayedIntake($"{Timed},{window}");
                    var arrivals = Enumerable.Range(0, 5).Select(static minute => (Minute: minute, At: (double)minute)).ToList();
                    foreach (var (index, (delay, repeat, later)) in disturbances.Index())
                    {
                        var minute = 5 + index;
                        arrivals.Add((minute, minute + delay));
                        arrivals.AddRange(repeat == 0 ? [(minute, minute + delay + later)] : []);
                    }

                    Enumerable.Range(0, 65).ToList().ForEach(minute => calm.Send(minute, minute * minute));
                    arrivals.OrderBy(static one => one.At).ToList().ForEach(one => disturbed.Send(one.Minute, one.Minute * one.Minute));

                    Assert.Equal(calm.Windows, disturbed.Windows);
                    Assert.Equal(calm.Heard, disturbed.Heard);
                    Assert.Equal(arrivals.Count - 65, disturbed.Intake.Drops.ByReason.GetValueOrDefault("repeated"));
                },
                iter: 40,
                threads: 1
            );

    [Fact]
    public void Blocks_of_samples_that_are_swapped_make_no_gap()
    {
        var played = new PlayedIntake("'filter':'s','fields':['v'],'timeField':'t','rateHz':4,'window':{'samples':8},'features':['mean']");

        Array.ForEach([0, 2, 1, 3], block => played.Send("s", $"{{'t':{block * 1000},'v':[{block},{block},{block},{block}]}}"));

        Assert.Equal([0.5f, 2.5f], played.Firsts);
    }

    [Fact]
    public async Task A_reading_after_a_lost_one_waits_only_five_seconds()
    {
        var feed = new TestFeed();
        var clock = new TestClock();
        await using var collector = new TelemetryCollector(feed, new MemoryStateStore(), clock, static _ => { });
        await collector.ApplyAsync(PlayedIntake.Read(Single).Sources, TestContext.Current.CancellationToken);

        Array.ForEach([0, 1, 2, 3, 5], minute => feed.Publish("s", $$"""{"t":{{minute}},"v":1}"""));
        Assert.Equal(4, (await collector.UntilAsync(static status => status.Messages == 5)).Windows);
        await Eventually.HoldsAsync(() => clock.HasTimerOf(TimeSpan.FromSeconds(1)));
        clock.Advance(TimeSpan.FromSeconds(5));

        await collector.UntilAsync(static status => status.Windows == 5);
    }

    [Fact]
    public void A_device_whose_readings_have_been_later_is_waited_for_longer()
    {
        var played = new PlayedIntake(Single);

        foreach (var minute in new[] { 0, 1, 2, 3, 5, 4, 6, 8, 7, 9 })
        {
            played.Send(minute, minute);
            played.Pass(30);
        }

        // The first late one is a window, but the monitor is past it.
        Assert.Equal([0, 1, 2, 3, 5, 6, 7, 8, 9], played.Firsts);
        Assert.Equal(10, played.Intake.Windows);
    }

    [Fact]
    public void A_late_reading_of_a_sensor_without_a_rhythm_goes_into_the_open_window()
    {
        var played = new PlayedIntake($"{Timed},'window':{{'samples':3}}");

        Array.ForEach([0, 1, 8, 30, 12, 33, 50, 51, 70], minute => played.Send(minute, minute));

        Assert.Equal([3, 25, 57], played.Firsts);
    }

    [Fact]
    public void A_backlog_that_follows_the_newest_readings_makes_windows_of_its_own()
    {
        var played = new PlayedIntake($"{Timed},'window':{{'samples':4}},'classes':['a','b'],'label':{{'topic':'l','otherwise':'a'}}");

        int[] minutes = [.. Enumerable.Range(0, 8), .. Enumerable.Range(17, 6), .. Enumerable.Range(8, 9), 23];
        Array.ForEach(minutes, minute => played.Send(minute, minute));
        played.Pass(61);
        played.Send(24, 24);

        Assert.Equal([1.5f, 5.5f, 18.5f, 9.5f, 13.5f, 22.5f], played.Rows.Select(static row => row.Features[0]));
        Assert.Equal([1.5f, 5.5f, 18.5f, 22.5f], played.Firsts);
        Assert.Equal("late 1", played.Dropped);
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(3, 2)]
    [InlineData(9_000_000, 1)]
    [InlineData(9_000_000, 2)]
    public void One_or_two_wrong_times_cost_only_the_rows_that_need_them(int wrong, int count)
    {
        var played = new PlayedIntake(Forecast);

        for (var step = 0; step < 60; step++)
        {
            played.Send(step >= 30 && step < 30 + count ? wrong + step : Start + (10 * step), 10 * step);
        }

        // Of 60 - 12 - 6 rows, each reading is needed as the window, as the label and as the older value.
        Assert.Equal((42 - (3 * count), count), (played.Rows.Count, played.Intake.Drops.ByReason["wrong time"]));
        AssertTrue(played);
    }

    [Fact]
    public void A_wrong_time_that_is_sent_three_times_sets_no_clock()
    {
        var played = new PlayedIntake(Single);

        Array.ForEach([Start, Start + 1, Start + 2, 5, 5, 5, Start + 3], minute => played.Send(minute, 1));

        Assert.Equal(("repeated 2, wrong time 1", 4), (played.Dropped, played.Windows.Count));
    }

    [Theory]
    [InlineData(-50_000)]
    [InlineData(50_000)]
    public void Three_readings_that_agree_set_the_clock_and_none_is_lost(int jump)
    {
        var played = new PlayedIntake(Forecast);

        Enumerable.Range(0, 60).ToList().ForEach(step => played.Send(Start + (10 * step) + (step < 30 ? 0 : jump), 10 * step));

        Assert.Equal((60, 2 * (30 - 18)), (played.Windows.Count, played.Rows.Count));
        AssertTrue(played);
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(30, false)]
    [InlineData(15, true)]
    [InlineData(60, true)]
    public void The_end_of_summer_time_costs_no_row(int step, bool isLive)
    {
        var played = new PlayedIntake(Forecast);

        for (var minute = 0; minute < 720; minute += step)
        {
            played.Send(Start + minute - (minute < 360 ? 0 : 60), minute);
            played.Pass(isLive ? step * 60 : 0);
        }

        Assert.Equal(((720 - 180) / step, string.Empty), (played.Rows.Count, played.Dropped));
        AssertTrue(played);
    }

    [Fact]
    public void A_constant_value_in_the_doubled_hour_is_no_repeat()
    {
        var played = new PlayedIntake(Single);

        for (var minute = 0; minute < 240; minute += 5)
        {
            played.Send(Start + minute - (minute < 120 ? 0 : 60), 0);
            played.Pass(300);
        }

        Assert.Equal((48, 48, string.Empty), (played.Heard.Count, played.Windows.Count, played.Dropped));
    }

    [Fact]
    public void A_gateway_that_repeats_its_last_reading_for_hours_is_no_sign_of_life()
    {
        var played = new PlayedIntake(Single);

        for (var minute = 0; minute < 200; minute++)
        {
            played.Send(Math.Min(minute, 9), 4);
            played.Pass(60);
        }

        Assert.Equal((10, "repeated 190"), (played.Heard.Count, played.Dropped));
    }

    [Theory]
    [InlineData(7)]
    [InlineData(50)]
    public void One_time_that_is_minutes_ahead_does_not_hide_the_readings_up_to_it(int ahead)
    {
        var played = new PlayedIntake(Single);

        for (var minute = 0; minute < 30; minute++)
        {
            played.Send(Start + minute + (minute == 10 ? ahead : 0), minute);
            played.Pass(60);
        }

        Assert.Equal(Enumerable.Range(0, 30).Where(static minute => minute != 10).Select(static minute => (float)minute), played.Firsts);
        Assert.Equal("wrong time 1", played.Dropped);
    }

    [Fact]
    public void The_last_reading_of_a_backlog_is_used_although_a_gap_lies_before_it()
    {
        var played = new PlayedIntake(Single);

        new[] { 0, 1, 2, 3, 4, 30 }.ToList().ForEach(minute => played.Send(Start + minute, minute));
        played.Pass(300);

        Assert.Equal([0, 1, 2, 3, 4, 30], played.Firsts);
    }

    [Fact]
    public void A_clock_that_stands_still_does_not_make_every_known_value_a_repeat()
    {
        var played = new PlayedIntake(Single);

        Enumerable.Range(0, 50).ToList().ForEach(message => played.Send(0, message % 5));

        Assert.Equal(50, played.Windows.Count);
    }

    [Fact]
    public void A_message_with_the_newest_reading_first_is_turned_round()
    {
        var played = new PlayedIntake(Single);

        played.Send("s", "[{'t':4,'v':4},{'t':3,'v':3},{'t':2,'v':2},{'t':1,'v':1}]");

        Assert.Equal([1, 2, 3, 4], played.Firsts);
    }

    private static void AssertTrue(PlayedIntake played) =>
        Assert.All(played.Rows, static row =>
            Assert.Equal((row.Features[0] + 60.0, row.Features[0] - 120), (row.Values![0], row.Features[1]))
        );
}
