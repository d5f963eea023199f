using FlameEdge.Live.Playing;
using FlameEdge.Models;

namespace FlameEdge.Tests.Live.Troubles;

/// <summary>Time accepts little, and takes it back when the level has passed.</summary>
public sealed class LevelTests
{
    private readonly PortableRandom _random = new(1);

    [Fact]
    public async Task A_failure_that_time_has_accepted_is_found_again_and_its_repair_is_no_alarm()
    {
        var alarms = await PlayAsync(24, static day =>
            day is (> 7.4 and < 10.4) or (> 14.4 and < 15.3) or (> 20.4 and < 21) ? 100 : Cycle(day)
        );

        Assert.True(DaysOf(alarms) is [7, 14, 20], alarms.Lines());
        Assert.Equal("accepted", alarms[0].End?.Reason);
    }

    [Theory]
    [InlineData(0.001, "1000 times smaller")]
    [InlineData(0.1, "10 times smaller")]
    [InlineData(100, "100 times larger")]
    public async Task A_change_of_unit_is_named_and_a_doubled_value_is_found_two_days_after_its_acceptance(double factor, string words)
    {
        // A larger unit is a gross change, which only a person can accept.
        var alarms = await PlayAsync(
            13,
            day => Cycle(day) * (day > 8.4 ? factor : 1) * (day is > 11.4 and < 11.65 ? 2 : 1),
            answerAfter: factor > 1 ? 1 : null
        );

        Assert.Equal([8, 11], DaysOf(alarms));
        Assert.Contains($"({words}: perhaps a change of unit)", alarms[0].Why, StringComparison.Ordinal);
        Assert.Contains(factor > 1 ? "answered" : words, alarms[0].End?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(850)]
    public async Task Time_never_makes_a_stuck_value_usual(double stuck)
    {
        var alarms = await MadeRecording.PlayAsync(["oil"], 20, TimeSpan.FromMinutes(30), day => [day > 4.4 ? stuck : Noisy(Cycle(day))]);

        Assert.True(alarms[^1].IsOpen, alarms.Lines());
        Assert.All(alarms, static alarm => Assert.Null(alarm.End));
    }

    [Theory]
    [InlineData(0.5)]
    [InlineData(4)]
    public async Task A_gross_fault_on_every_second_day_raises_an_alarm_each_time(double hours)
    {
        var alarms = await PlayAsync(50, day => day > 20 && (day - 20.5) % 2 is >= 0 and var since && since < hours / 24 ? 120 : 40);

        Assert.Equal(Enumerable.Range(0, 15).Select(static number => 20 + (2 * number)), DaysOf(alarms));
    }

    [Theory]
    [InlineData(3, 0.02, 3)]
    [InlineData(0, 0, 4)]
    public async Task The_weekends_of_a_plant_that_works_day_and_night_become_usual(double idle, double noise, int weeks)
    {
        var alarms = await MadeRecording.PlayAsync(["kw"], 56, TimeSpan.FromMinutes(30), day =>
            [day % 7 < 5 ? 100 + (5 * _random.Normal()) : idle + (noise * _random.Normal())]
        );

        Assert.True(alarms[^1].Ended() < (7 * weeks) + 1, alarms.Lines());
    }

    [Fact]
    public async Task Work_that_begins_after_a_holiday_stays_usual_after_a_long_weekend()
    {
        var alarms = await PlayAsync(30, static day => day is > 1 and (< 11 or > 15) && day % 7 < 5 && day % 1 is > 0.3 and < 0.7 ? 60 : 3);

        Assert.True(!alarms.Any(static alarm => alarm.Began() is > 7 and < 21), alarms.Lines());
    }

    [Fact]
    public async Task A_new_load_in_every_shift_is_accepted()
    {
        var alarms = await PlayAsync(35, static day => day % 7 < 5 && day % 1 is > 0.3 and < 0.7 ? (day > 17 ? 72 : 60) : 3);

        Assert.True(alarms.Any(static alarm => alarm.End?.Reason == "accepted" && alarm.Ended() < 23), alarms.Lines());
        Assert.True(
            !alarms.Any(static alarm => alarm.Began() > 23 && alarm.Alarm.Because[0].Check is not ("clock" or "week")),
            alarms.Lines()
        );
    }

    [Fact]
    public async Task Small_rises_in_the_shifts_add_up_and_their_alarm_ends_after_the_repair()
    {
        var alarms = await PlayAsync(77, static day =>
            day % 7 < 5 && day % 1 is > 0.3 and < 0.7 ? 60 + (day is > 14 and < 63 ? 8 * Math.Floor((day - 7) / 7) : 0) : 3
        );

        Assert.Equal("accepted", alarms.First(static alarm => alarm.Began() > 14 && alarm.End is not null).End?.Reason);
        Assert.True(!alarms.Any(static alarm => alarm.Ended() is > 28 and < 63 && alarm.End?.Reason == "accepted"), alarms.Lines());
        Assert.True(alarms.Any(static alarm => alarm.Began() < 60.6 && alarm.Ended() > 60.6), alarms.Lines());
        Assert.True(alarms[^1].Ended() < 71, alarms.Lines());
    }

    [Fact]
    public async Task A_tripled_value_in_a_tiny_unit_is_gross()
    {
        var alarms = await PlayAsync(14, static day => day > 9 ? 0.0006 : 0.0002);

        Assert.True(alarms is [{ IsOpen: true }], alarms.Lines());
    }

    [Fact]
    public async Task Work_after_three_weeks_of_holiday_is_not_gross()
    {
        var alarms = await PlayAsync(56, static day => day is < 14 or > 35 && day % 7 < 5 && day % 1 is > 0.3 and < 0.7 ? 60 : 3);

        Assert.All(alarms, static alarm => Assert.DoesNotContain("too large", alarm.Alarm.Text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Accepting_two_degrees_does_not_accept_fifteen()
    {
        var alarms = await PlayGearAsync(30, static day => day > 24 ? 15
            : day > 20 ? 2
            : 0);

        Assert.True(alarms.Any(static alarm => alarm.Began() is > 20 and < 24 && alarm.End?.Reason == "accepted"), alarms.Lines());
        Assert.True(alarms.Any(static alarm => alarm.Began() is > 24 and < 24.5), alarms.Lines());
    }

    [Fact]
    public async Task A_temperature_that_leaves_its_load_for_weeks_stays_in_alarm_and_ends_with_a_question()
    {
        var alarms = await PlayGearAsync(76, static day => 15 * Math.Clamp((day - 35) / 28, 0, 1));

        var drift = Assert.Single(alarms, static alarm => alarm.Why.StartsWith("oil rises steadily", StringComparison.Ordinal));
        Assert.True(drift.Began() < 56 && drift.IncidentId == alarms[^1].IncidentId && alarms[^1].Ended() > 63, alarms.Lines());
        Assert.StartsWith("oil went from", alarms[^1].End?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_level_that_wanders_raises_few_alarms_and_a_gross_fault_is_still_found()
    {
        var level = 50.0;
        var alarms = await PlayAsync(121, day =>
            (level += _random.Below(4 * 48) == 0 ? _random.Uniform(-6, 6) : 0) + (day is > 120.3 and < 120.4 ? 90 : 0)
        );

        Assert.True(DaysOf(alarms).Count(static day => day >= 57) <= 9, alarms.Lines());
        Assert.Equal(120, DaysOf(alarms)[^1]);
    }

    private static double Cycle(double day) => 55 + (23 * Math.Sin(2 * Math.PI * (day - 0.3)));

    private static int[] DaysOf(IEnumerable<PlayedAlarm> alarms) =>
        [.. alarms.DistinctBy(static alarm => alarm.IncidentId).Select(static alarm => (int)alarm.Began())];

    private double Noisy(double number) => number * (1 + (0.01 * _random.Normal()));

    private Task<IReadOnlyList<PlayedAlarm>> PlayAsync(int days, Func<double, double> level, double? answerAfter = null) =>
        MadeRecording.PlayAsync(["oil"], days, TimeSpan.FromMinutes(30), day => [Noisy(level(day))], answerAfter);

    private Task<IReadOnlyList<PlayedAlarm>> PlayGearAsync(int days, Func<double, double> fault) =>
        MadeRecording.PlayAsync(["power", "oil", "bearing", "speed"], days, TimeSpan.FromMinutes(30), day =>
        {
            var power = _random.Uniform(0, 100);
            return
            [
                power,
                40 + (0.3 * power) + (0.3 * _random.Normal()) + fault(day),
                30 + (0.2 * power) + (0.3 * _random.Normal()),
                900 + (5 * power) + (9 * _random.Normal()),
            ];
        });
}
