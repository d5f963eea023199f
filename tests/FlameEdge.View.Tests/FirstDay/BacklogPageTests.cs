using System.Text;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.View.Tests.Browsing;

namespace FlameEdge.View.Tests.FirstDay;

/// <summary>A sensor delivers what it has kept during an outage, and a person looks at it on the page of a real gateway.</summary>
[Trait("group", "all")]
public sealed class BacklogPageTests(Chromium chromium)
{
    private const string Plot = "document.querySelector('#device-view .plot')";
    private const string Settings = """
        {
          "name": "gw",
          "state": "state",
          "telemetry": [{
            "name": "pumps", "filter": "hall/+", "deviceLevel": 1, "fields": ["heat"], "timeField": "t",
            "window": { "samples": 1 }, "features": ["mean"]
          }],
          "monitors": [{ "dataset": "pumps" }]
        }
        """;

    [Fact]
    public async Task Each_reading_of_a_backlog_is_drawn_at_its_own_time()
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        var token = TestContext.Current.CancellationToken;
        using var folder = new GatewayFolder();
        Directory.CreateDirectory(folder["flame-edge"]);
        await File.WriteAllTextAsync(folder["flame-edge/agent.json"], Settings, token);
        await using var mosquitto = await Mosquitto.StartAsync();
        var broker = $"mqtt://127.0.0.1:{mosquitto.Port}";
        await using var watch = folder.Start("watch", "--broker", broker, "--name", "gw", "--port", "0");
        var address = new Uri((await watch.SaidAsync("Page: "))["Page: ".Length..]);
        var options = new MqttOptions { Broker = new(broker), Prefix = "outside" };
        await using var sensor = await MqttSession.ConnectAsync(options, new("sensor"), cancellationToken: token);
        var now = TimeProvider.System.GetUtcNow();
        await using var tab = await chromium.OpenAsync(new(address, $"{address.Query}#device=gw/pumps/first"));

        // Another pump shows when the agent has subscribed.
        await Eventually.HoldsAsync(async () =>
        {
            await SendAsync("first", 0);
            return await tab.ReadAsync($"{Plot} !== null") == "true";
        });
        for (var minutesAgo = 31; minutesAgo > 0; minutesAgo--)
        {
            await SendAsync("pump", minutesAgo);
        }

        await tab.GoToPartAsync("device=gw/pumps/pump");
        await tab.UntilAsync($"{Plot}?.getAttribute('aria-valuemax') === '30'");
        await tab.Page.FocusAsync("#device-view .plot");
        await tab.Page.Keyboard.PressAsync("Home");

        var oldest = await tab.ReadAsync($"new Date({now.AddMinutes(-31).ToUnixTimeSeconds()} * 1000).toLocaleTimeString('en-GB')");
        Assert.EndsWith($"{oldest}. heat mean 71", await tab.ReadAsync($"{Plot}.getAttribute('aria-valuetext')"), StringComparison.Ordinal);

        Task SendAsync(string pump, int minutesAgo)
        {
            var reading = FormattableString.Invariant(
                $$"""{"t":{{now.AddMinutes(-minutesAgo).ToUnixTimeSeconds()}},"heat":{{40 + minutesAgo}}}"""
            );
            return sensor.PublishAsync($"hall/{pump}", Encoding.UTF8.GetBytes(reading), retain: false, token);
        }
    }
}
