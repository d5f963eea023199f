using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>The owner of a device decides whether its history leaves it.</summary>
[Trait("group", "broker")]
public sealed class HistoryPolicyTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    [Fact]
    public async Task The_policy_turns_the_history_off_and_the_broker_cannot_turn_it_on()
    {
        var token = TestContext.Current.CancellationToken;
        await File.WriteAllTextAsync(fleet.PathOf("closed.json"), """{ "history": false }""", token);
        await File.WriteAllTextAsync(fleet.PathOf("open.json"), "{}", token);
        await using var agent = await fleet.JoinAsync("vault", "--set", $"policy={fleet.PathOf("closed.json")}");
        await using var sender = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url) },
            new("sender"),
            cancellationToken: token
        );
        await using var client = PatientClient.At(fleet.Url);
        var config = $$"""
            { "history": true, "policy": "{{fleet.PathOf("open.json")}}", "monitors": [{ "dataset": "pumps" }],
              "telemetry": [{ "name": "pumps", "filter": "vault/+", "deviceLevel": 1, "fields": ["flow"],
                              "window": { "samples": 1 }, "features": ["mean"] }] }
            """;
        await sender.PublishAsync("flameedge/fleet/vault/config", System.Text.Encoding.UTF8.GetBytes(config), retain: true, token);
        var found = client.WatchAsync(cancellationToken: token).FirstAsync(static device => device.Id == "pump-1", token).AsTask();
        await Eventually.RepeatAsync(
            () => sender.PublishAsync("vault/pump-1", """{"flow":3}"""u8.ToArray(), retain: false, token),
            until: found
        );
        var pump = await found;

        var error = await Assert.ThrowsAsync<ChannelException>(async () =>
            await client.ReadHistoryAsync(pump, TimeSpan.FromHours(1), token).ToListAsync(token)
        );

        Assert.Equal(ChannelFault.Refused, error.Fault);
        Assert.Contains("the gateway's policy does not allow 'history'", error.Message, StringComparison.Ordinal);
    }
}
