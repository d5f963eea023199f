using FlameEdge.Live.History;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.History;

public sealed class RecentWindowsTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Windows_stay_for_six_hours()
    {
        var recent = new RecentWindows(["x"]);
        for (var minute = 0; minute <= 600; minute++)
        {
            recent.Add("a", Row(minute * 60), TimeSpan.FromMinutes(minute));
        }

        Assert.Equal(s_start.AddHours(4), All(recent, "a")[0].Time);
    }

    [Fact]
    public void The_oldest_go_where_8_MB_are_full()
    {
        const int Values = 1000;
        var recent = new RecentWindows([.. Enumerable.Repeat("x", Values)]);
        for (var second = 0; second < 3000; second++)
        {
            recent.Add("a", Row(second), TimeSpan.FromSeconds(second));
        }

        var kept = All(recent, "a");
        Assert.InRange(kept.Count * Values * sizeof(float), 8_000_000, 8 << 20);
        Assert.Equal(s_start.AddSeconds(2999), kept[^1].Time);
    }

    [Fact]
    public void A_fast_device_displaces_no_slow_one()
    {
        var recent = new RecentWindows([.. Enumerable.Repeat("x", 1000)]);
        for (var second = 0; second < 6000; second++)
        {
            recent.Add(second % 60 == 0 ? "slow" : "fast", Row(second), TimeSpan.FromSeconds(second));
        }

        Assert.Equal(100, All(recent, "slow").Count);
        Assert.InRange(All(recent, "fast").Count, 1900, 2000);
    }

    [Fact]
    public void A_window_that_the_history_has_too_counts_once_and_other_devices_are_left_alone()
    {
        var recent = new RecentWindows(["x"]);
        recent.Add("a", Row(100), default);
        recent.Add("b", Row(101), default);
        recent.Mark("a", s_start, s_start.AddDays(1), isUnusual: true);

        Assert.Equal([(5f, false), (100f, true)], All(recent, "a", Row(5), Row(100)).Select(static row => (row.Values[0], row.IsUnusual)));
        recent.Forget("a");
        Assert.Empty(All(recent, "a"));
        Assert.False(Assert.Single(All(recent, "b")).IsUnusual);
    }

    [Fact]
    public void Thinned_windows_are_spread_over_the_time_and_not_over_their_number()
    {
        // Nine hours with one window a minute, then one hour with one a second.
        var seconds = Enumerable.Range(0, 540).Select(static minute => minute * 60).Concat(Enumerable.Range(540 * 60, 3600));

        var thinned = TimeSpread.Of([.. seconds.Select(Row)], 100);

        Assert.Equal(100, thinned.Count);
        Assert.Equal(10, thinned.Count(static row => row.Time >= s_start.AddHours(9)));
    }

    private static HistoryRow Row(int second) => new(s_start.AddSeconds(second), [second], false);

    private static IReadOnlyList<HistoryRow> All(RecentWindows recent, string level, params HistoryRow[] stored) =>
        recent.With(stored, level, s_start, s_start.AddDays(1));
}
