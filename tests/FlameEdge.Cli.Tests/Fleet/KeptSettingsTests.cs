using System.Text;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>An operator makes a typo, and the broker loses its messages before the typo is taken back.</summary>
[Trait("group", "broker")]
public sealed class KeptSettingsTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    private const string Pumps = """
        telemetry=[{"name":"pumps","filter":"plant/+/data","deviceLevel":1,"fields":["amps"],"window":{"samples":1},
                    "features":["mean"],"classes":["ok","worn"],"label":{"field":"state"}}]
        """;

    private int _sent;

    [Fact]
    public async Task The_agent_has_the_text_and_the_rows_until_a_person_discards_them()
    {
        await SetAsync(Pumps);
        await Eventually.HoldsAsync(async () =>
        {
            await PublishAsync("plant/p1/data", $$"""{"amps":{{++_sent}},"state":"worn"}""");
            return (await fleet.AskAsync("fleet", "show", "edge-1")).Output.Contains("\"worn\":", StringComparison.Ordinal);
        });
        await SetAsync("telemetry.pumps.window.samples=11");
        await Eventually.HoldsAsync(HasRowsAsideAsync);
        var saved = await TextAsync();

        await fleet.EmptyBrokerAsync("edge-1");
        await Eventually.ValueAsync(TextAsync, text => text == saved);
        await SetAsync("telemetry.pumps.window.samples=1");
        await Eventually.HoldsAsync(async () => !await HasRowsAsideAsync());

        await SetAsync("telemetry.pumps.window.samples=2");
        await Eventually.HoldsAsync(HasRowsAsideAsync);
        await PublishAsync("flameedge/live/edge-1/pumps/all/command", "discard");
        await Eventually.HoldsAsync(() => fleet.Output.Contains("'discard' has deleted", StringComparison.Ordinal), () => fleet.Output);
    }

    private async Task SetAsync(string setting) =>
        Assert.Equal("edge-1: in force\n", (await fleet.AskAsync("fleet", "config", "edge-1", "--set", setting)).Output);

    private async Task<string> TextAsync() => (await fleet.AskAsync("fleet", "config", "edge-1", "--format", "json")).Output;

    private async Task<bool> HasRowsAsideAsync() =>
        (await fleet.AskAsync("doctor")).Output.Contains("note set aside on edge-1", StringComparison.Ordinal);

    private async Task PublishAsync(string topic, string text)
    {
        await using var session = await MqttSession.ConnectAsync(
            new MqttOptions { Broker = new(fleet.Url), Prefix = "outside" },
            new($"sensor-{++_sent}")
        );
        await session.PublishAsync(topic, Encoding.UTF8.GetBytes(text), retain: false, TestContext.Current.CancellationToken);
    }
}
