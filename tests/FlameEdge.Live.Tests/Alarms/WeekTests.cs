using FlameEdge.Live.Detecting;
using FlameEdge.Live.Playing;
using FlameEdge.Models;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Weeks of one value, from Monday 2 February 2026 on. Summer time begins on day 55.</summary>
public sealed class WeekTests
{
    private static readonly DateTimeOffset s_start = new(2026, 2, 2, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(34, "on Sundays at this hour usually")]
    [InlineData(36, "on Tuesdays at this hour usually")]
    public async Task Work_on_a_Sunday_and_a_standstill_on_a_Tuesday_are_found(int odd, string text)
    {
        var alarms = await PlayAsync(40, (day, hour) => hour is >= 7 and < 18 && day % 7 < 5 != (day == odd) ? 22 : 2);

        Assert.Contains(text, Assert.Single(alarms, static alarm => DayOf(alarm) > 7).Why, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_weekly_job_raises_no_alarm_after_its_second_week_unless_it_grows_or_comes_on_another_day()
    {
        var alarms = await PlayAsync(50, static (day, hour) => (day, hour) switch
            {
                (48, 2 or 3) => 250,
                (_, 2 or 3) when day % 7 == 6 || day == 38 => 70,
                _ => 52,
            });

        Assert.Equal([13, 38, 48], alarms.Select(DayOf).Distinct().Where(static day => day > 7));
    }

    [Fact]
    public async Task Summer_time_raises_no_alarm_on_a_daily_schedule() =>
        Assert.Empty(await PlayAsync(62, static (_, hour) => hour is >= 7 and < 18 ? 22 : 2));

    [Theory]
    [InlineData(13.5, 0)]
    [InlineData(15.5, 1)]
    public async Task One_step_of_a_sensor_is_no_alarm(double level, int alarms) =>
        Assert.Equal(alarms, (await PlayAsync(12, (day, hour) => day == 10 && hour == 3 ? level : 13, noise: 0)).Count);

    [Fact]
    public void The_reasons_compare_with_the_mode_that_the_machine_is_in()
    {
        var usual = new UsualBehaviour(new(), 3);
        usual.Restore([new() { Lows = [19, 1, 0.1f], Highs = [21, 2, 0.2f] }, new() { Lows = [80, 20, 1], Highs = [140, 30, 3] }]);

        Assert.Equal(21, usual.Ranges([20, 1.5f, 5])[0].High);
    }

    private static int DayOf(PlayedAlarm alarm) => (alarm.From - s_start).Days;

    private static Task<IReadOnlyList<PlayedAlarm>> PlayAsync(int days, Func<int, int, double> level, double noise = 1)
    {
        var zone = TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin");
        var random = new PortableRandom(1);
        var plan = new ReplayPlan(Datasets(Measuring("'kw'")).Sources[0], new() { Dataset = "plant" }, ["a"]) { Zone = zone };
        var rows =
            from step in Enumerable.Range(0, days * 48)
            let time = s_start + (step * 30 * Minute)
            select new RecordedRow(time, 0, [level(step / 48, TimeZoneInfo.ConvertTime(time, zone).Hour) + (noise * random.NextDouble())]);
        return new Replay(plan, s_start, static _ => { }, static _ => { }).PlayAsync(rows, TestContext.Current.CancellationToken);
    }
}
