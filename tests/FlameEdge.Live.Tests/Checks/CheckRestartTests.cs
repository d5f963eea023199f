using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Live.Running;
using static FlameEdge.Tests.Live.Checks.PlayedGear;

namespace FlameEdge.Tests.Live.Checks;

/// <summary>What the daily checks have learned outlasts stops, kills and other fields.</summary>
[Trait("group", "all")]
public sealed class CheckRestartTests
{
    private readonly PlayedGear _gear = new();

    private PlayedAgent Agent => _gear.Agent;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_restart_twice_a_day_delays_the_alarm_by_an_hour_at_most(bool isOrderly)
    {
        var undisturbed = new PlayedGear();
        for (var half = 0; half < 24; half++)
        {
            foreach (var gear in new[] { undisturbed, _gear })
            {
                gear.Fault = half < 20 ? static _ => { } : static values => values["oil"] += 4;
                await gear.RunAsync(12 * Hour);
            }

            await (isOrderly ? Agent.StopAsync() : Task.CompletedTask);
            await Agent.StartAsync();
        }

        var delay = Assert.Single(Agent.Raised).At - Assert.Single(undisturbed.Agent.Raised).At;
        Assert.InRange(delay.TotalHours, -1, 1);
        Assert.Empty(Agent.Ended);
    }

    [Fact]
    public async Task The_state_is_written_once_a_day_and_forget_removes_it()
    {
        await _gear.RunAsync(36 * Hour);
        var versions = new HashSet<string>(StringComparer.Ordinal);

        for (var hour = 0; hour < 48; hour++)
        {
            await _gear.RunAsync(Hour);
            var stored = await Agent.State.ListAsync(MonitorStore.Checks, CancellationToken.None);
            versions.Add(Convert.ToHexString(Assert.Single(stored).Value));
        }

        Assert.Equal(3, versions.Count);
        Assert.Null(Agent.Monitor.Requests.Command("a", "forget"));
        await Agent.TurnAsync();
        Assert.Empty(await Agent.State.ListAsync(MonitorStore.Checks, CancellationToken.None));
    }

    [Theory]
    [InlineData("bearing", "power", "oil")]
    [InlineData("oil", "power")]
    [InlineData("power", "oil", "air")]
    [InlineData("air", "power", "oil", "bearing")]
    public async Task Other_fields_raise_nothing_and_a_field_that_stays_is_watched_at_once(params string[] fields)
    {
        await _gear.RunAsync((10 * Day) + (23 * Hour));
        await Agent.StopAsync();
        _gear.Dataset.Fields = [.. fields];
        await Agent.StartAsync();

        await _gear.RunAsync(2 * Hour);
        _gear.Fault = static values => values["oil"] = 120;
        await _gear.RunAsync(Hour / 3);
        Assert.Equal("oil mean", _gear.Alarm?.Because[0].Value);
        _gear.Fault = static _ => { };
        await _gear.RunAsync(5 * Day);

        Assert.Single(Agent.Raised);
        Assert.Null(_gear.Alarm);
    }

    [Fact]
    public async Task With_the_state_of_a_released_agent_range_raises_alarms_until_the_other_checks_have_learned()
    {
        await _gear.RunAsync(5 * Day);
        await Agent.StopAsync();
        var memory = JsonNode.Parse((await Agent.State.ReadAsync("live", "gears.a", CancellationToken.None))!)!.AsObject();
        Assert.True(memory["usual"]!.AsObject().Remove("values") && memory.Remove("unusual"));
        await Agent.State.CommitAsync(
            [new("live", "gears.a", Encoding.UTF8.GetBytes(memory.ToJsonString())), new(MonitorStore.Checks, "gears.a", null)],
            CancellationToken.None
        );
        await Agent.StartAsync();

        await _gear.RunAsync(3 * Hour);
        _gear.Fault = static values => values["oil"] = 120;
        await _gear.RunAsync(Hour / 3);
        Assert.Equal("range", _gear.Alarm?.Because[0].Check);
        _gear.Fault = static _ => { };
        await _gear.RunAsync(6 * Day);

        Assert.Null(Agent.Monitor.Requests.Command("a", "test"));
        await Agent.TurnAsync();
        Assert.Equal(["stuck", "relation", "record", "jump", "clock", "range"], _gear.Alarm!.Checks!);
    }
}
