using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Telemetry.Readings;

/// <summary>Sensors that send only changes, counters, and windows by time. Times are minutes.</summary>
public sealed class ChangesAndCountersTests
{
    private const string Timed = "'filter':'s','fields':['v'],'timeField':'t','timeUnitSeconds':60";
    private const string Single = $"{Timed},'features':['mean'],'window':{{'samples':1}}";
    private const string Hourly = $"{Timed},'features':['mean'],'window':{{'seconds':3600}}";

    [Fact]
    public void With_hold_a_value_counts_until_the_next_one_and_at_most_so_long()
    {
        var played = new PlayedIntake($"{Single},'label':{{'field':'v'}},'ahead':'30m','lags':['10m'],'hold':'45m'");

        Send(played, (0, 1), (12, 2), (13, 3), (42, 4), (50, 5), (100, 6), (200, 7));

        // The value of minute 50 is 40 minutes old at minute 90, and that of minute 100 is too old at minute 190.
        Assert.Equal(
            [(2, 1, 4), (3, 1, 4), (4, 3, 5), (5, 3, 5), (6, 5, 6)],
            played.Rows.Select(static row => ((int)row.Features[0], (int)row.Features[1], (int)row.Values![0]))
        );
        Assert.Equal("no older value 1", played.Dropped);
    }

    [Theory]
    [InlineData("", true)]
    [InlineData(",'hold':'1d'", false)]
    public void A_warning_names_hold_if_most_windows_find_no_partner(string hold, bool isWarned)
    {
        var played = new PlayedIntake($"{Single},'label':{{'field':'v'}},'ahead':'20m'{hold}");

        Send(played, [.. Enumerable.Range(0, 60).Select(static at => ((at / 4 * 50.0) + (at % 4), (double)at))]);

        Assert.Equal(isWarned ? 1 : 0, played.Log.Count(static line => line.Contains("set 'hold'", StringComparison.Ordinal)));
        Assert.Equal(isWarned ? 0 : 56, played.Rows.Count);
    }

    [Fact]
    public void A_counter_gives_its_increase_per_hour_and_a_reset_gives_none()
    {
        var played = new PlayedIntake($"{Single},'counters':['v']");

        Send(played, (0, 500), (30, 502), (45, 505), (120, 1), (240, 7));

        Assert.Equal([4, 12, 3], played.Firsts);
        Assert.Empty(played.Log);
    }

    [Fact]
    public void A_counter_that_reports_zero_once_goes_on_from_its_total()
    {
        var played = new PlayedIntake($"{Single},'counters':['v']");

        Send(played, (0, 9000), (60, 9002), (120, 0), (180, 9008));

        Assert.Equal([2, 3], played.Firsts);
    }

    [Fact]
    public void A_counter_on_its_own_topic_uses_arrivals_but_not_those_of_a_burst()
    {
        var played = new PlayedIntake("'topics':{'v':'m'},'fields':['v'],'features':['mean'],'window':{'samples':1},'counters':['v']");

        foreach (var (value, pause) in new[] { (10, 900), (11, 0.01), (12, 1799.99), (14, 0) })
        {
            played.Send("m", $"{value}");
            played.Pass(pause);
        }

        Assert.Equal([4, 4, 6], played.Firsts.Select(static rate => Math.Round(rate, 3)));
    }

    [Fact]
    public void Only_the_new_keys_change_the_form_of_rows()
    {
        static TelemetryForm FormOf(string keys) => TelemetryForm.Of(PlayedIntake.Read(keys).Sources[0]);
        const string Labelled = $"{Single},'label':{{'field':'kWh'}}";

        Assert.Equal(("v mean", "|1|2000|False|0"), (FormOf(Single).Features[0], FormOf(Single).Sampling));
        Assert.Equal("v per hour mean", FormOf($"{Single},'counters':['v']").Features[0]);
        Assert.Equal("|3600s", RowForm.Of(PlayedIntake.Read(Hourly).Sources[0]).Sampling);
        Assert.False(FormOf(Labelled).CanBecome(FormOf($"{Labelled},'counters':['kWh']")));
    }

    [Theory]
    [InlineData(26, -1, true, 1)]
    [InlineData(23, -1, true, 0)]
    [InlineData(40, 20, true, 0)]
    [InlineData(26, -1, false, 0)]
    public void A_watched_field_that_has_only_risen_for_a_day_gets_a_warning(int hours, int fall, bool isWatched, int warnings)
    {
        var played = new PlayedIntake(Single, isWatched);

        Send(played, [.. Enumerable.Range(0, hours).Select(hour => (60.0 * hour, hour == fall ? 0.0 : hour))]);

        Assert.Equal(warnings, played.Log.Count(static line => line.Contains("name it in 'counters'", StringComparison.Ordinal)));
    }

    [Fact]
    public void A_window_by_time_weighs_each_value_by_the_time_until_the_next()
    {
        var played = new PlayedIntake($"{Timed},'features':['mean','std','min','max','rms','kurtosis'],'window':{{'seconds':3600}}");

        // A quarter of the first hour at 80, in four messages. In the second hour, 0 lasts for a further half.
        Send(played, (0, 80), (3, 80), (6, 80), (9, 80), (15, 0), (90, 10), (125, 99), (130, 99));

        double[] first = [20, Math.Sqrt(1200), 0, 80, 40, 7 / 3.0];
        Assert.All(first.Zip(played.Windows[0]), static pair => Assert.Equal(pair.First, pair.Second, 1e-4));
        Assert.Equal([5, 5, 0, 10], played.Windows[1][..4]);
    }

    [Fact]
    public void Windows_by_arrival_overlap_by_their_step()
    {
        var played = new PlayedIntake("'filter':'s','fields':['v'],'features':['mean'],'window':{'seconds':40,'step':20}");

        foreach (var (value, pause) in new[] { (4, 10), (8, 20), (0, 15), (16, 35), (1, 0) })
        {
            played.Send("s", $"{value}");
            played.Pass(pause);
        }

        // (4 * 10 + 8 * 20) / 40, (8 * 10 + 16 * 15) / 40, and 16 * 35 / 40.
        Assert.Equal([5, 8, 14], played.Firsts);
    }

    [Theory]
    [InlineData("", new float[] { 7 }, "gap 2")]
    [InlineData(",'hold':'12h'", new float[] { 3, 6 }, "")]
    public void A_pause_of_more_than_two_windows_is_a_gap_unless_hold_allows_it(string hold, float[] means, string dropped)
    {
        var played = new PlayedIntake($"{Hourly}{hold}");

        Send(played, (0, 2), (30, 4), (620, 7), (725, 9));

        Assert.Equal(means, played.Firsts);
        Assert.Equal(dropped, played.Dropped);
    }

    [Fact]
    public void A_counter_in_a_window_by_time_gives_the_increase_of_that_time()
    {
        var played = new PlayedIntake($"{Hourly},'counters':['v']");

        Send(played, (0, 100), (5, 110), (60, 111));

        Assert.Equal(11, Assert.Single(played.Firsts), 1e-4);
    }

    [Theory]
    [InlineData("{'seconds':0}", "window.seconds")]
    [InlineData("{'seconds':1e9}", "window.seconds")]
    [InlineData("{'seconds':60,'step':0.1}", "window.step")]
    [InlineData("{'seconds':60,'step':61}", "window.step")]
    [InlineData("{'seconds':60},'bands':[1,2]", "bands")]
    public void A_wrong_window_by_time_is_refused(string window, string key) =>
        Assert.Equal($"telemetry[0].{key}", Assert.Single(PlayedIntake.Read($"{Timed},'window':{window}").Refused).Key);

    private static void Send(PlayedIntake played, params (double Minute, double Value)[] readings) =>
        Array.ForEach(readings, reading => played.Send(reading.Minute, reading.Value));
}
