using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>A kiln works for eight hours on six days of the week. In the seventh week it may work on its day off.</summary>
public sealed class OddDayTests
{
    private const int WorkedMonday = 42;
    private const int ColdFriday = 53;

    [Theory]
    [Trait("group", "all")]
    [InlineData(30, 4, 0.08, true)]
    [InlineData(30, 4, 0.08, false)]
    [InlineData(10, 6.5, 0.02, true)]
    [InlineData(15, 5, 0.1, false)]
    [InlineData(60, 7, 0.01, true)]
    public async Task Each_odd_day_raises_one_alarm_within_two_hours(int minutes, double start, double noise, bool worksOnMonday)
    {
        var random = new PortableRandom(1);
        var alarms = await MadeRecording.PlayAsync(["kw"], 60, TimeSpan.FromMinutes(minutes), day =>
        {
            var isWorkday = ((int)day % 7 > 0 && (int)day != ColdFriday) || ((int)day == WorkedMonday && worksOnMonday);
            var isOn = isWorkday && (24 * (day % 1)) - start is > -0.01 and < 7.99;
            return [(isOn ? 18 : 0.8) * (1 + (noise * random.Normal()))];
        });

        var later = alarms.Where(static alarm => alarm.Began() > 21).DistinctBy(static alarm => alarm.IncidentId).ToList();
        int[] expected = worksOnMonday ? [WorkedMonday, ColdFriday] : [ColdFriday];
        Assert.True(later.Select(static alarm => (int)alarm.Began()).SequenceEqual(expected), alarms.Lines());
        Assert.All(later, alarm => Assert.InRange(24 * (alarm.Began() % 1), start, start + 2));
    }
}
