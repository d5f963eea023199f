using static FlameEdge.Tests.Live.Devices.PlayedRoom;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>No limit and no range comes from a few windows: not on the first days, and not after a break.</summary>
public sealed class FirstDaysTests
{
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private readonly PlayedAgent _agent = Of(silentAfter: "never", new() { RaiseAfter = "20m" });
    private readonly Random _random = new(3);

    [Theory]
    [InlineData(2)]
    [InlineData(20)]
    [InlineData(60)]
    public async Task A_room_has_a_useful_limit_on_its_second_day(int minutes)
    {
        var step = TimeSpan.FromMinutes(minutes);
        await _agent.PlayAsync(s_day + (2 * s_hour), step, () => _agent.Measure(Around(-18, 0.5)));

        // The range is half a degree to each side, a day's highest score just above 1, and the first limit 2.1 times that.
        Assert.InRange(_agent.Monitor.Overview.UsualOf("a")[0].AlarmAbove!.Value, -17.3, -16.5);
        Assert.Empty(_agent.Raised);
        await _agent.PlayAsync(2 * s_hour, step, () => _agent.Measure(-15));
        Assert.Equal("unusual", _agent.Alarm("a")?.Kind);
    }

    [Fact]
    public async Task A_mode_that_begins_late_on_the_first_day_does_not_blind_the_second()
    {
        await _agent.PlayAsync(s_day + (10 * s_hour), TimeSpan.FromMinutes(2), Work);
        Assert.Empty(_agent.Raised);

        await _agent.PlayAsync(s_hour, TimeSpan.FromMinutes(2), () => _agent.Measure(Around(50, 1)));

        Assert.Equal("unusual", _agent.Alarm("a")?.Kind);
    }

    [Fact]
    public async Task A_trial_of_some_minutes_on_the_day_before_makes_no_limit()
    {
        await _agent.PlayAsync(TimeSpan.FromMinutes(20), TimeSpan.FromSeconds(5), () => _agent.Measure(Around(21, 0.1)));
        await _agent.PlayAsync(s_day, s_hour);

        await _agent.PlayAsync(2 * s_day, TimeSpan.FromMinutes(10), Work);

        Assert.Empty(_agent.Raised);
        Assert.NotNull(_agent.Shown("a")!.Unusual);
    }

    [Theory]
    [Trait("group", "all")]
    [InlineData(6.8, false)]
    [InlineData(10, false)]
    [InlineData(21, true)]
    public async Task After_a_break_a_machine_is_judged_by_what_it_did_before(double days, bool isAgentOff)
    {
        var step = TimeSpan.FromMinutes(15);
        await _agent.PlayAsync(3 * s_day, step, Work);
        await (isAgentOff ? _agent.StopAsync() : Task.CompletedTask);
        await _agent.PlayAsync(isAgentOff ? TimeSpan.Zero : days * s_day, 2 * s_hour);
        _agent.Time.Advance(isAgentOff ? days * s_day : TimeSpan.Zero);
        await (isAgentOff ? _agent.StartAsync() : Task.CompletedTask);

        await _agent.PlayAsync(2 * s_day, step, Work);
        Assert.Empty(_agent.Raised);

        await _agent.PlayAsync(s_hour, step, () => _agent.Measure(20));
        Assert.Equal("unusual", _agent.Alarm("a")?.Kind);
    }

    [Fact]
    public async Task An_alarm_of_a_week_leaves_what_is_usual_as_it_was()
    {
        var step = TimeSpan.FromMinutes(30);
        await _agent.PlayAsync(2 * s_day, step, Work);

        await _agent.PlayAsync(7 * s_day, step, () => _agent.Measure(Around(20, 0.5)));
        Assert.Empty(_agent.Ended);
        await _agent.PlayAsync(2 * s_day, step, Work);

        Assert.Single(_agent.Raised);
        Assert.Null(_agent.Alarm("a"));
    }

    private void Work() => _agent.Measure(_agent.Time.GetUtcNow().Hour is >= 8 and < 17 ? Around(40, 1) : Around(5, 0.3));

    private float Around(double middle, double most) => (float)(middle + (most * ((2 * _random.NextDouble()) - 1)));
}
