using FlameEdge.Live;
using FlameEdge.Live.Settings;
using FlameEdge.Models;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Checks;

/// <summary>One value every half hour, so that a single window is enough for an alarm.</summary>
[Trait("group", "all")]
public sealed class SlowSensorTests
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private PlayedAgent _agent = Start(new());
    private PortableRandom _random = new(8);

    private LiveAlarm? Alarm => _agent.Alarm("a");

    private double HourOfDay => _agent.Time.GetUtcNow().TimeOfDay.TotalHours;

    [Fact]
    public async Task A_lively_value_that_stays_the_same_raises_an_alarm_until_it_changes()
    {
        await PlayAsync(4 * s_day, () => Around(4));

        await PlayAsync(6 * s_hour, static () => 4.12);
        Assert.Null(Alarm);
        await PlayAsync(3 * s_day, static () => 4.12);

        Assert.Equal("a: unusual for 30 s: celsius has been 4.12 for 7 h, otherwise at most 30 min", Alarm?.Text);
        Assert.Equal("stuck", Alarm!.Because[0].Check);
        await PlayAsync(2 * s_hour, () => Around(4));
        Assert.Null(Alarm);
        Assert.Single(_agent.Raised);
    }

    [Fact]
    public async Task A_machine_that_is_off_each_night_is_not_stuck()
    {
        await PlayAsync(6 * s_day, () => HourOfDay is >= 8 and < 17 ? Around(40) : 0);

        await PlayAsync(3 * s_day, static () => 0);

        Assert.DoesNotContain(_agent.Raised, static one => one.Alarm.Because[0].Check == "stuck");
    }

    [Fact]
    public async Task A_rest_that_people_call_usual_may_go_on_and_come_again()
    {
        await PlayAsync(4 * s_day, () => Around(4));
        await PlayAsync(8 * s_hour, static () => 4.12);

        await AnswerAsync("usual");
        Assert.Null(Alarm);
        await PlayAsync(2 * s_day, static () => 4.12);
        await PlayAsync(5 * s_day, () => Around(4));
        await PlayAsync(2 * s_day, static () => 4.12);

        Assert.Single(_agent.Raised);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    [InlineData(5)]
    public async Task A_fault_near_the_limit_is_one_alarm_that_lasts_until_its_repair(ulong seed)
    {
        _random = new(seed);
        await PlayAsync(3 * s_day, () => Around(4));

        await PlayAsync(10 * s_day, () => Around(5.5));
        Assert.Empty(_agent.Ended);
        Assert.InRange(Assert.Single(_agent.Raised).At.TotalDays, 3, 3.5);
        await PlayAsync(3 * s_day, () => Around(4));

        Assert.InRange(Assert.Single(_agent.Ended).At.TotalDays, 13, 13.25);
        Assert.Single(_agent.Raised);
    }

    [Fact]
    public async Task A_lasting_fault_just_below_the_limit_raises_an_alarm_and_is_not_learned()
    {
        await PlayAsync(3 * s_day, () => Around(4));
        var limit = _agent.Monitor.Overview.UsualOf("a")[0].AlarmAbove!.Value;

        await PlayAsync(s_day, () => limit - _random.Uniform(0.05, 0.2));

        Assert.Equal("range", Alarm?.Because[0].Check);
        Assert.InRange(_agent.Monitor.Overview.UsualOf("a")[0].High, 4.4, 4.8);
    }

    [Fact]
    public async Task A_usual_value_at_the_wrong_hour_raises_an_alarm()
    {
        await PlayAsync((8 * s_day) + (2 * s_hour), () => Around(DailyCourse()));
        Assert.Empty(_agent.Raised);

        await PlayAsync(s_hour / 2, static () => 28);

        var reason = Assert.Single(Alarm!.Because);
        Assert.Matches("^celsius (rose by 1[678].*, on most days by at most |is 28, at this hour usually 1[012])", reason.Text);
        Assert.InRange(reason.Expected!.Value, 10, 13);
    }

    [Theory]
    [InlineData("record", 50, "celsius is 50, on most days 9.")]
    [InlineData("jump", -6, "celsius fell by 1")]
    [InlineData("clock", 28, "celsius is 28, at this hour usually 1")]
    public async Task Each_band_has_its_words(string check, double celsius, string words)
    {
        _agent = Start(new() { Checks = [check] });
        await PlayAsync((8 * s_day) + (2 * s_hour), () => Around(DailyCourse()));

        await PlayAsync(s_hour / 2, () => celsius);

        Assert.StartsWith($"a: unusual for 30 s: {words}", Alarm?.Text, StringComparison.Ordinal);
        Assert.Equal(check, Alarm!.Because[0].Check);
    }

    [Fact]
    public async Task A_machine_that_stays_between_its_modes_raises_an_alarm()
    {
        await PlayAsync(6 * s_day, () => Around(_random.Below(2) == 0 ? 5 : 40));
        await PlayAsync(s_hour, () => Around(22));
        await PlayAsync(s_hour, () => Around(5));
        Assert.Empty(_agent.Raised);

        await PlayAsync(7 * s_hour, () => Around(22));

        Assert.Equal("range", Alarm?.Because[0].Check);
    }

    [Fact]
    public async Task A_peak_that_people_call_usual_raises_no_alarm_when_it_comes_again()
    {
        await PlayAsync(20 * s_day, () => Around(4));
        await PlayAsync(s_hour, () => Around(12));
        await AnswerAsync("usual");
        Assert.Null(Alarm);

        await PlayAsync(3 * s_day, () => Around(4));
        await PlayAsync(s_hour, () => Around(12));
        await PlayAsync(s_day, () => Around(4));

        Assert.Single(_agent.Raised);
    }

    [Fact]
    public async Task A_gross_fault_does_not_hide_a_smaller_one_that_lasts()
    {
        await PlayAsync(5 * s_day, () => Around(4));
        await PlayAsync(s_hour, static () => 80);
        await PlayAsync(2 * s_day, () => Around(4));
        Assert.Null(Alarm);

        await PlayAsync(2 * s_hour, () => Around(11));

        Assert.Equal("unusual", Alarm?.Kind);
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("60s", true)]
    public async Task One_usual_window_ends_an_alarm_only_if_clearAfter_says_so(string? clearAfter, bool ends)
    {
        _agent = Start(clearAfter is null ? new() : new() { ClearAfter = clearAfter });
        await PlayAsync(5 * s_day, () => Around(4));
        await PlayAsync(2 * s_hour, () => Around(12));

        await PlayAsync(s_hour / 2, static () => 4);
        await _agent.SecondsAsync(60);

        Assert.Equal(ends, Alarm is null);
    }

    private static PlayedAgent Start(AlarmSettings alarm)
    {
        var dataset = PlayedRoom.Dataset;
        dataset.Fields = ["celsius"];
        return new(
            dataset,
            new()
            {
                Dataset = "rooms",
                SilentAfter = "3h",
                Alarm = alarm,
            }
        );
    }

    private double DailyCourse() => 20 - (10 * Math.Cos(HourOfDay / 24 * Math.Tau));

    private double Around(double middle) => middle + (0.3 * _random.Normal());

    private async Task AnswerAsync(string answer)
    {
        Assert.Null(_agent.Monitor.Requests.Answer("a", answer));
        await _agent.TurnAsync();
    }

    private async Task PlayAsync(TimeSpan length, Func<double> celsius)
    {
        var raiseAfter = TimeSpan.FromSeconds(30);
        for (var passed = TimeSpan.Zero; passed < length; passed += s_hour / 2)
        {
            await _agent.PlayAsync((s_hour / 2) - raiseAfter, (s_hour / 2) - raiseAfter, () =>
            {
                _agent.Monitor.NoteMessage("a", FieldSigns.All);
                _agent.Monitor.Take("a", [(float)celsius()]);
            });
            await _agent.PlayAsync(raiseAfter, raiseAfter);
        }
    }
}
