using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Devices that sleep, rest, or send only when something happens.</summary>
public sealed class RealSilenceTests
{
    private const string Offline = "'offlineTopic':'plant/+/status'";

    [Theory]
    [InlineData(true, 0)]
    [InlineData(false, 1)]
    public async Task Of_a_board_that_sleeps_only_its_silence_counts(bool saysOnline, int falseAlarms)
    {
        var agent = Of($"{Measuring("'x'")},{Offline}", "'firstSilentAfter':'5m'");
        for (var waking = 0; waking < 10; waking++)
        {
            agent.Send(saysOnline ? "plant/a/status" : "other", "online");
            await agent.SayAsync($"'x':8");
            agent.Send("plant/a/status", "offline");
            await agent.PlayAsync(2 * Minute, Minute);
            await agent.StartAsync();
            agent.Send("plant/a/status", "offline", isRetained: true);
        }

        Assert.Equal((falseAlarms, falseAlarms), (agent.Raised.Count, agent.Ended.Count));
        await agent.PlayAsync(6 * Minute, Minute);
        Assert.StartsWith("a: silent for", agent.Alarm("a")?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_board_that_stays_awake_again_has_its_alarm_at_once()
    {
        var agent = Of($"{Measuring("'x'")},{Offline}");
        foreach (var minutes in new[] { 0.5, 3 })
        {
            Assert.Empty(agent.Raised);
            agent.Send("plant/a/status", "online");
            await agent.PlayAsync(minutes * Minute, Minute / 2, () => agent.Say($"'x':8"));
            await agent.PlayAsync(Minute / 60, Minute / 60, () => agent.Send("plant/a/status", "offline"));
        }

        Assert.Equal("a: is offline", agent.Alarm("a")?.Text);
    }

    [Theory]
    [InlineData("'x':3,'occupancy':true", false, true)]
    [InlineData("'leak':false", false, true)]
    [InlineData("'leak':false", true, false)]
    public async Task A_sender_of_events_or_states_has_25_hours_unless_it_is_online(string members, bool isOnline, bool getsSilent)
    {
        var agent = Of($"{Measuring("'x'")},'states':['occupancy','leak'],{Offline}", "'firstSilentAfter':'1m'");
        agent.Send(isOnline ? "plant/a/status" : "other", "online", isRetained: true);
        await agent.SayAsync($"{members}");

        await agent.PlayAsync(25 * Hour, Hour);
        Assert.Empty(agent.Raised);
        await agent.PlayAsync(Hour, Hour);
        Assert.Equal(getsSilent, agent.Shown("a")?.Silent);
    }

    [Fact]
    public async Task Two_pauses_of_one_length_replace_the_first_limit()
    {
        var agent = Of(Measuring("'x'"), "'firstSilentAfter':'5m'");
        for (var reading = 0; reading < 10; reading++)
        {
            await agent.SayAsync($"'x':8");
            await agent.PlayAsync(10 * Minute, Minute);
        }

        Assert.Equal(2, agent.Raised.Count);
    }

    [Fact]
    [Trait("group", "all")]
    public async Task A_machine_that_is_off_outside_its_shift_has_two_false_alarms_and_a_stop_is_still_found()
    {
        var agent = Of(Measuring("'x'"), "'alarm':{'checks':[]}");
        foreach (var length in new[] { 9 * Day, 3.5 * Day, (10.5 * Day) + (10 * Hour) })
        {
            await agent.PlayAsync(length, 15 * Minute, () => agent.Send(agent.IsShift() ? "plant/a" : "other", "8"));
            await agent.StartAsync();
        }

        Assert.Equal([0, 5], agent.Raised.Where(static one => one.Level == "a").Select(static one => one.At.Days));
        await agent.PlayAsync(31 * Minute, Minute);
        Assert.Equal("a: silent for 31 min", agent.Alarm("a")?.Text);
    }

    [Fact]
    public async Task A_dataset_without_a_message_has_an_alarm_that_a_restart_does_not_end()
    {
        var agent = Of(Measuring("'x'"), "'silentAfter':'10m'");
        agent.IsListening = false;
        await agent.PlayAsync(Hour, Minute);
        agent.IsListening = true;
        await agent.PlayAsync(10 * Minute, Minute);
        Assert.Empty(agent.Raised);

        await agent.PlayAsync(Minute, Minute);
        await agent.StartAsync();
        Assert.StartsWith("plant: no value has come on plant/+", agent.Alarm("all")?.Text, StringComparison.Ordinal);
        Assert.True(agent.Monitor.Overview.IsEmpty);

        await agent.SayAsync($"'x':8");
        Assert.Null(agent.Alarm("all"));
    }

    [Fact]
    public async Task A_field_that_leaves_the_messages_or_never_comes_is_named_as_unchecked()
    {
        var agent = Of(Measuring("'x','y','typo'"));
        await agent.SayAsync($"'x':8,'y':9");
        await agent.PlayAsync(3 * Day, Hour, () => agent.Say($"'x':8"));
        await agent.RestartAsync();

        Assert.Equal(["y", "typo"], agent.Shown("a")?.Unchecked);
    }
}
