using System.Text.Json.Nodes;
using FlameEdge.Control.Jobs;
using FlameEdge.Scenarios.Fleet;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Live;

/// <summary>Agents and a controller at a mosquitto, with the job of docs/canoe-live.md as it stands there.</summary>
internal sealed class LivePlant(Mosquitto broker, FleetBench fleet, PlainClient client) : IAsyncDisposable
{
    public FleetBench Fleet => fleet;

    /// <summary>Plays the sensors and the people, and hears what agents report.</summary>
    public PlainClient Client => client;

    /// <summary>Starts the broker and the controller. Without a clock, the programs are processes.</summary>
    public static async Task<LivePlant> StartAsync(TimeProvider? clock = null)
    {
        var broker = await Mosquitto.StartAsync();
        var plant = new LivePlant(broker, await FleetBench.StartAsync(broker), await PlainClient.ConnectAsync(broker.Port, "people", null));
        await plant.Client.SubscribeAsync("flameedge/live/#");
        await plant.Client.SubscribeAsync("flameedge/job/presses/+/event");
        plant.Fleet.Clock = clock;
        plant.Fleet.StartController();
        return plant;
    }

    public async Task SubmitAsync()
    {
        var page = await File.ReadAllTextAsync(Command.Repository("docs", "canoe-live.md"));
        await File.WriteAllTextAsync(fleet.PathOf("presses.yaml"), page.Split("```yaml\n")[1].Split("```")[0]);
        var (code, _, error) = await fleet.CallAsync("job", "submit", fleet.PathOf("presses.yaml"), "--timeout", "120");
        Assert.True(code == ExitCode.Ok, error);
        await fleet.UntilAsync("presses", JobPhase.Running);
    }

    /// <summary>The first JSON message so far on a topic with this end that fits; null for none.</summary>
    public JsonNode? Find(string topic, Func<JsonNode, bool>? fits = null) =>
        client
            .Heard.Where(message => message.Topic.EndsWith(topic, StringComparison.Ordinal) && message.Text.StartsWith('{'))
            .Select(static message => JsonNode.Parse(message.Text)!)
            .FirstOrDefault(fits ?? (static _ => true));

    /// <summary>Does something again and again until a message has come.</summary>
    public async Task<JsonNode> UntilAsync(string topic, Func<JsonNode, bool> fits, Func<Task> meanwhile)
    {
        using var bound = new CancellationTokenSource(FleetBench.Bound);
        while (Find(topic, fits) is null)
        {
            Assert.False(bound.IsCancellationRequested, $"no fitting message came on {topic}\n{fleet.History}");
            await meanwhile();
        }

        return Find(topic, fits)!;
    }

    /// <summary>Does something again and again until an agent uses a packet for a class; the event.</summary>
    public Task<JsonNode> UntilUsedAsync(string agent, string name, Func<Task> meanwhile) =>
        UntilAsync(
            $"presses/{agent}/event",
            news => $"{news["event"]} {news["accepted"]} {news["classes"]?[0]}" == $"verdict true {name}",
            meanwhile
        );

    public async ValueTask DisposeAsync()
    {
        await client.DisposeAsync();
        var ending = fleet.DisposeAsync().AsTask();
        await (fleet.Clock is VirtualClock clock ? clock.RunSlowlyAsync(ending) : ending);
        await broker.DisposeAsync();
    }
}
