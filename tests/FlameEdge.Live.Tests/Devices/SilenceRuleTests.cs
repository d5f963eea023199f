using FlameEdge.Live.Devices;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>The limit for silence follows a device's habits, not its outages.</summary>
public sealed class SilenceRuleTests
{
    private SilenceRule _rule = new(null, new(3, [60, 60, 60, 60]));

    [Fact]
    public void Only_the_third_outage_of_about_one_length_lengthens_the_limit()
    {
        Assert.All<double>([1000, 5000, 1200, 300], seconds => Assert.Equal(120, LimitAfter(seconds, day: 4)));

        Assert.Equal(2400, LimitAfter(900, day: 5));
    }

    [Fact]
    public void Outages_of_long_ago_do_not_count()
    {
        Assert.All<int>([4, 20, 40, 60], day => Assert.Equal((120, 120), (LimitAfter(1000, day), LimitAfter(60, day))));
    }

    [Fact]
    public void Messages_that_are_lost_while_the_agent_cannot_listen_lengthen_nothing()
    {
        Assert.All(Enumerable.Range(4, 20), day => Assert.Equal(120, LimitAfter(115, day, isInterrupted: true)));
    }

    [Fact]
    public void A_break_of_weeks_leaves_the_limit_as_it_was()
    {
        LimitAfter(30 * 86_400, day: 34);

        Assert.Equal(120, LimitAfter(1, day: 34));
    }

    [Fact]
    public void A_daily_sensor_on_a_line_that_reconnects_each_night_gets_its_limit()
    {
        _rule = new(null);

        Assert.Equal([3600, 172_000, 172_000, 172_000], Enumerable.Range(1, 4).Select(day => LimitAfter(86_000, day, isInterrupted: true)));
        Assert.All(Enumerable.Range(5, 20), day => Assert.Equal(172_000, LimitAfter(86_000, day, isInterrupted: true)));
    }

    [Theory]
    [InlineData(60, 1)]
    [InlineData(36_000, 20)]
    public void Nights_that_a_release_has_stored_lift_only_the_limit_of_a_slow_sender(double step, int hours)
    {
        var stored = new SilenceMemory(5, [36_000, 36_000]) { Outages = [new(1, 36_000), new(2, 36_000), new(3, 36_000)] };

        Assert.Equal(TimeSpan.FromHours(hours), new SilenceRule(null, stored.WithoutNights(step)).Limit);
    }

    // Through the disk each time.
    private double LimitAfter(double seconds, int day, bool isInterrupted = false)
    {
        _rule.Note(new(TimeSpan.FromSeconds(seconds), HasAlarm: false, isInterrupted), day);
        _rule = new(null, _rule.Save());
        return _rule.Limit.TotalSeconds;
    }
}
