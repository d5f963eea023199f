using FlameEdge.Tests.Live.Troubles;

namespace FlameEdge.Tests.Live.Vibration;

/// <summary>Speed is never the alarm, and a bearing's fault is found at any speed.</summary>
public sealed class OperatingPointTests
{
    private const int Week = 168;

    // No constant was chosen on these machines.
    private static readonly int[] s_unseen = [.. Enumerable.Range(1001, 20)];

    [Fact]
    [Trait("group", "all")]
    public async Task At_most_one_in_twenty_healthy_new_speeds_raises_an_alarm() =>
        Assert.InRange(await CountAlarmedAsync(Damage.None), 0, 1);

    [Theory]
    [Trait("group", "all")]
    [InlineData(nameof(Damage.OuterRace))]
    [InlineData(nameof(Damage.InnerRace))]
    public async Task At_least_eighteen_of_twenty_faults_at_a_new_speed_raise_an_alarm(string damage) =>
        Assert.InRange(await CountAlarmedAsync(Enum.Parse<Damage>(damage)), 18, 20);

    [Theory]
    [InlineData(7)]
    [InlineData(30)]
    public async Task A_drive_with_any_speed_is_quiet_until_its_fault_which_stays(int days)
    {
        var drive = new PlayedBursts(1);
        drive.Run(24 * days, _ => drive.AnySpeed()).Run(96, _ => drive.AnySpeed(), Damage.OuterRace);

        var alarms = await drive.PlayAsync();

        Assert.True(alarms is [_], alarms.Lines());
        Assert.InRange(alarms[0].Began(), days, days + 0.2);
        Assert.InRange(alarms[0].Ended(), days + 3.9, days + 4);
    }

    [Fact]
    public async Task A_standstill_is_not_judged()
    {
        var fan = new PlayedBursts(2).Run(Week, _ => 1500).Run(30, _ => 0).Run(24, _ => 1500);

        Assert.Empty(await fan.PlayAsync());
        Assert.NotEmpty(await fan.PlayAsync(knowsSpeed: false));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(700)]
    public async Task A_weak_fault_is_not_over_while_the_machine_is_at_another_speed(int rpm)
    {
        var fan = new PlayedBursts(2).Run(Week, _ => 1500).Run(8, _ => 1500, Damage.OuterRace, 0.2).Run(48, _ => rpm);

        var alarm = Assert.Single(await fan.PlayAsync());

        Assert.InRange(alarm.Ended(), fan.Days - 0.1, fan.Days);
    }

    [Fact]
    public async Task A_reason_has_the_numbers_of_the_present_speed()
    {
        var pump = new PlayedBursts(3).Run(Week, hour => hour % 8 < 5 ? 2400 : 900).Run(3, _ => 900, change: Times(1.6));
        var usual = Math.Sqrt(pump.Machine.Burst(900).Average(static sample => sample * sample));

        var alarm = Assert.Single(await pump.PlayAsync());

        var reason = Assert.Single(alarm.Alarm.Because, static one => one.Value == "x std");
        Assert.InRange(reason.Is ?? 0, 1.45 * usual, 1.75 * usual);
        Assert.InRange(reason.Usual.Average(), 0.9 * usual, 1.1 * usual);
    }

    [Fact]
    public async Task An_answer_makes_a_loud_new_speed_usual_and_no_other()
    {
        var pump = new PlayedBursts(4).Run(Week, _ => 1500).Run(72, _ => 1000, change: Times(8)).Run(3, _ => 2200, Damage.InnerRace, 4);
        pump.Run(1, _ => 2200, Damage.InnerRace, 4);

        var alarms = await pump.PlayAsync(answerAfter: 0.3);

        Assert.Equal([7, 10], alarms.Select(static alarm => (int)alarm.Began()));
        Assert.All(alarms, static alarm => Assert.Equal("rise", alarm.Alarm.Because[0].Check));
    }

    [Theory]
    [InlineData(1, 100)]
    [InlineData(10, 0)]
    public async Task A_knock_or_a_dead_sensor_on_the_first_day_hides_no_later_fault(int hours, double factor)
    {
        var pump = new PlayedBursts(4).Run(8, _ => 1500).Run(hours, _ => 1500, change: Times(factor)).Run(Week, _ => 1500);
        var onset = pump.Days;

        var alarms = await pump.Run(6, _ => 1200, Damage.OuterRace).PlayAsync();

        Assert.Contains(alarms, alarm => alarm.Began() >= onset);
    }

    [Fact]
    public async Task A_tilted_sensor_raises_no_alarm() =>
        Assert.Empty(
            await new PlayedBursts(5)
                .Run(Week, _ => 1500)
                .Run(24, _ => 1500, change: static x => [.. x.Select(static g => g + 0.02)])
                .PlayAsync()
        );

    [Theory]
    [InlineData(1, false)]
    [InlineData(2, true)]
    public async Task Only_knocks_in_two_bursts_raise_an_alarm(int bursts, bool hasAlarm)
    {
        var fan = new PlayedBursts(6).Run(Week, _ => 1500);
        fan.Run(bursts, _ => 1500, change: burst => fan.Machine.Knocked(burst, 2)).Run(6, _ => 1500);

        Assert.Equal(hasAlarm, await fan.PlayAsync(knowsSpeed: false) is [_, ..]);
    }

    // The load of this machine moves each band by a fifth, so twice its vibration is less than five widths away.
    [Theory]
    [InlineData(2.3, true)]
    [InlineData(1.5, false)]
    [InlineData(0.55, false)]
    public async Task Time_accepts_no_doubled_vibration(double factor, bool stays)
    {
        var fan = new PlayedBursts(7);
        fan.Run(Week, _ => 1500, change: Loaded(1)).Run(Week, _ => 1500, change: Loaded(factor));

        var alarms = await fan.PlayAsync(knowsSpeed: false);

        Assert.True(alarms.Any(static alarm => alarm.Began() is >= 7 and < 7.5), alarms.Lines());
        Assert.True(stays == (alarms.Last(one => one.IncidentId == alarms[0].IncidentId).Ended() > 13.9), alarms.Lines());

        Func<double[], double[]> Loaded(double times) => burst => Times(times * (0.86 + (0.28 * fan.Draw.NextDouble())))(burst);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_bearing_that_wears_for_months_raises_an_alarm_that_stays(bool knowsSpeed)
    {
        var pump = new PlayedBursts(8).Run(Week, _ => 1500);
        for (var day = 1; day <= 90; day++)
        {
            pump.Run(24, _ => 1500, change: Times(Math.Pow(3, day / 90.0)));
        }

        var last = (await pump.PlayAsync(knowsSpeed))[^1];

        Assert.True(last.IsOpen);
        Assert.InRange(last.Began(), 7, 7 + 65);
    }

    private static Func<double[], double[]> Times(double factor) => burst => Array.ConvertAll(burst, sample => factor * sample);

    private static async Task<int> CountAlarmedAsync(Damage damage)
    {
        var count = 0;
        foreach (var seed in s_unseen)
        {
            var machine = new PlayedBursts(seed);
            double[] speeds = [machine.AnySpeed(), machine.AnySpeed(), machine.AnySpeed()];
            machine.Run(Week, hour => speeds[hour / 4 % 2]).Run(48, _ => speeds[2], damage);
            count += (await machine.PlayAsync()).Any(alarm => (damage == Damage.None ? alarm.Ended() : alarm.Began()) >= 7) ? 1 : 0;
        }

        return count;
    }
}
