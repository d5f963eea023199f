using FlameEdge.Live.Detecting;
using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Detecting;

public sealed class DailyLimitTests
{
    [Theory]
    [InlineData(0.25)]
    [InlineData(1)]
    [InlineData(3)]
    public void Days_exceed_the_limit_within_a_factor_of_two_of_what_is_asked(double perWeek)
    {
        const int Days = 10_000;
        var random = new PortableRandom(11);
        var limit = new DailyLimit(new() { FalseAlarmsPerWeek = perWeek }, new());
        var exceeded = 0;
        for (var day = 0; day < Days; day++)
        {
            // A Gumbel distribution of another spread than the one that is assumed at first.
            var highest = 3 * Math.Exp(-0.4 * Math.Log(-Math.Log(random.NextDouble())));
            var isAlarm = highest > limit.Value;
            exceeded += isAlarm ? 1 : 0;
            limit.Count(highest, TimeSpan.FromDays(day), isAlarm: false);
            limit.Count(0, TimeSpan.FromDays(day + 0.5), isAlarm);
        }

        Assert.InRange(exceeded * 7.0 / Days, perWeek / 2, 2 * perWeek);
    }

    [Fact]
    public void A_fault_that_lasts_does_not_lift_the_limit()
    {
        var random = new PortableRandom(12);
        var limit = new DailyLimit(new(), new());
        for (var hour = 0; hour < 24 * 60; hour++)
        {
            var isFault = hour > 24 * 50;
            limit.Count(isFault ? 1000 : 1 + Math.Abs(random.Normal()), TimeSpan.FromHours(hour), isAlarm: isFault);
        }

        Assert.InRange(limit.Value!.Value, 3, 8);
    }

    [Fact]
    public void Scores_that_do_not_last_change_no_limit()
    {
        var limit = new DailyLimit(new(), new());
        for (var second = 0; second < 2 * 86_400; second += 10)
        {
            limit.Count(second % 3600 < 20 ? 1000 : 1, TimeSpan.FromSeconds(second), isAlarm: false);
        }

        Assert.InRange(limit.Value!.Value, 1, 3);
    }
}
