using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>An agent that drops devices is <c>alert</c> until it has places for them.</summary>
[Trait("group", "broker")]
public sealed class FullDatasetTests
{
    private static readonly AgentId s_edge = new("edge-1");

    [Fact]
    public async Task The_alert_names_the_dataset_and_the_key_and_ends_when_the_key_is_raised()
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        bound.CancelAfter(Eventually.Limit);
        using var folder = new TemporaryFolder();
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        var options = new MqttOptions { Broker = broker.Uri };
        await using var person = await MqttSession.ConnectAsync(options, new("person"), cancellationToken: bound.Token);
        foreach (var pump in (string[])["a", "b", "c"])
        {
            await person.PublishAsync($"pump/{pump}", """{"bar":2}"""u8.ToArray(), retain: true, bound.Token);
        }

        await ConfigureAsync(person, places: 2, bound.Token);
        await using var agent = new JoinedAgent(s_edge.Value, $"{broker.Uri}", folder["state"], folder["data"], TextWriter.Null);

        Assert.Equal(
            "telemetry 'pumps': more than 2 devices send, and the others are not read; raise 'maxDevices', or forget unused devices",
            (await StateAsync(person, AgentCondition.Alert, bound.Token)).Reason
        );
        await ConfigureAsync(person, places: 3, bound.Token);
        Assert.Null((await StateAsync(person, AgentCondition.Ready, bound.Token)).Reason);
    }

    private static Task ConfigureAsync(MqttSession person, int places, CancellationToken cancellationToken) =>
        person.Bulletin.PostAsync(
            BulletinTopic.OfFleet(s_edge, BulletinKind.Config),
            Encoding.UTF8.GetBytes(
                $$"""
                { "telemetry": [{ "name": "pumps", "filter": "pump/+", "deviceLevel": 1, "fields": ["bar"], "window": { "samples": 1 },
                                  "features": ["mean"], "maxDevices": {{places}} }] }
                """
            ),
            cancellationToken
        );

    private static async Task<AgentState> StateAsync(MqttSession person, AgentCondition condition, CancellationToken cancellationToken) =>
        await person
            .Bulletin.WatchAsync(BulletinTopic.OfFleet(s_edge, BulletinKind.State), cancellationToken)
            .Select(static notice => FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentState))
            .OfType<AgentState>()
            .FirstAsync(state => state.State == condition, cancellationToken);
}
