using FlameEdge.Testing;

namespace FlameEdge.Tests.Hosting;

/// <summary>A broker that has lost its power looks like sensors that send nothing. The limit of silence is a minute.</summary>
public sealed class QuietBrokerTests
{
    private const int MostSteps = 1000;

    [Fact]
    public async Task Devices_are_silent_only_when_the_broker_has_answered_a_ping()
    {
        await using var plant = await StartAsync();
        plant.BrokerHeardAt = plant.Time.GetTimestamp();

        await PassUntilAsync(plant, () => plant.Pings >= 10);
        Assert.Empty(plant.Alarms);

        plant.BrokerHeardAt = null;
        await PassUntilAsync(plant, () => !plant.Alarms.IsEmpty);
    }

    [Fact]
    public async Task The_time_before_a_dead_connection_was_noticed_is_no_silence()
    {
        await using var plant = await StartAsync();
        plant.BrokerHeardAt = plant.Time.GetTimestamp();
        await PassUntilAsync(plant, () => plant.Pings > 0);
        plant.IsListening = false;
        await plant.PassAsync(steps: 3);

        plant.BrokerHeardAt = null;
        plant.IsListening = true;
        await plant.PassAsync(steps: 4);

        Assert.Empty(plant.Alarms);
        await PassUntilAsync(plant, () => !plant.Alarms.IsEmpty);
    }

    [Fact]
    public async Task The_time_that_a_turn_waits_for_the_broker_is_no_silence()
    {
        await using var plant = await StartAsync();
        var hasWaited = false;
        plant.Posting = () =>
        {
            plant.Time.Advance(TimeSpan.FromMinutes(hasWaited ? 0 : 7));
            hasWaited = true;
            return Task.CompletedTask;
        };

        plant.Feed.Publish("plant/new/data", """{"x":1,"state":"ok"}""");
        await plant.Collector.UntilAsync(static status => status.Messages == (3 * WatchedPlant.MessagesOfStep) + 1);
        await PassUntilAsync(plant, () => hasWaited);
        await plant.PassAsync(steps: 3);

        Assert.Empty(plant.Alarms);
    }

    [Fact]
    [Trait("group", "all")]
    public async Task Devices_that_send_cost_no_ping()
    {
        await using var plant = await StartAsync();
        plant.BrokerHeardAt = plant.Time.GetTimestamp();

        await plant.PlayAsync(steps: 40);

        Assert.Equal(0, plant.Pings);
    }

    // On a busy machine some steps count as stalls of the agent, so their number is not fixed.
    private static async Task PassUntilAsync(WatchedPlant plant, Func<bool> holds)
    {
        for (var step = 0; step < MostSteps && !holds(); step++)
        {
            await plant.PassAsync(steps: 1);
        }

        Assert.True(holds());
    }

    private static async Task<WatchedPlant> StartAsync()
    {
        var plant = new WatchedPlant();
        await plant.StartAsync();
        await plant.PlayAsync(steps: 3);
        return plant;
    }
}
