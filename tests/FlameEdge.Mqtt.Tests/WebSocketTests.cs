using FlameEdge.Mqtt.Tests.Security;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A broker that is reached by WebSockets, which firewalls let through where they let nothing else.</summary>
[Trait("group", "broker")]
public sealed class WebSocketTests : IDisposable
{
    private readonly TestIdentities _identities = new();

    public void Dispose() => _identities.Dispose();

    [Theory]
    [InlineData("ws")]
    [InlineData("wss")]
    public async Task Messages_pass_both_ways(string scheme)
    {
        var port = FreePort.Find();
        string[] tls = [$"cafile {_identities.CaFile}", $"certfile {_identities.Broker.Certificate}", $"keyfile {_identities.Broker.Key}"];
        await using var broker = await Mosquitto.StartAsync(
            (_, plain) =>
                [
                    $"listener {plain} 127.0.0.1",
                    "allow_anonymous true",
                    $"listener {port} 127.0.0.1",
                    "protocol websockets",
                    .. scheme == "wss" ? tls : [],
                ]
        );
        var options = new MqttOptions
        {
            Broker = new($"{scheme}://localhost:{port}"),
            CaFile = scheme == "wss" ? _identities.CaFile : null,
        };
        await using var session = await MqttSession.ConnectAsync(
            options,
            new AgentId("press-1"),
            cancellationToken: TestContext.Current.CancellationToken
        );
        var model = new byte[40_000];
        new Random(1).NextBytes(model);

        await using var feed = SensorMessages.FeedOf(options, "press-1");
        await using var messages = feed.WatchAsync("plant/+", TestContext.Current.CancellationToken)
            .GetAsyncEnumerator(TestContext.Current.CancellationToken);
        var next = messages.MoveNextAsync().AsTask();
        await session.PublishAsync("plant/model", model, retain: true, TestContext.Current.CancellationToken);

        Assert.True(await next.WaitAsync(Seat.Bound, TestContext.Current.CancellationToken));
        Assert.Equal(model, messages.Current.Payload.ToArray());
    }
}
