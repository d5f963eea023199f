using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Live;

/// <summary>A whole agent tells people of its broker, and calls its heartbeat only while it watches.</summary>
[Trait("group", "all")]
[Collection(VirtualClock.Alone)]
public sealed class LostBrokerTests
{
    private const string Configuration = """
        { "name": "gw-1",
          "telemetry": [{ "name": "press", "filter": "plant/press/x", "fields": ["x"], "window": { "samples": 1 } }],
          "monitors": [{ "dataset": "press", "silentAfter": "24h" }],
          "notify": [{ "urlFile": "notify-url", "format": "text" }],
          "heartbeat": { "urlFile": "heartbeat-url" } }
        """;

    [Fact]
    public async Task A_broker_that_is_away_at_the_start_or_later_is_reported_and_so_is_its_return()
    {
        using var folder = new TemporaryFolder();
        using var output = new TestOutput();
        await using var phone = new WebhookServer();
        await using var outside = new WebhookServer();
        await using var broker = await Mosquitto.StartAsync();
        await File.WriteAllTextAsync(folder["agent.json"], Configuration);
        await File.WriteAllTextAsync(folder["notify-url"], phone.Url.AbsoluteUri);
        await File.WriteAllTextAsync(folder["heartbeat-url"], outside.Url.AbsoluteUri);
        await broker.KillAsync();
        var clock = new VirtualClock();
        string[] serve =
        [
            "serve",
            "--config",
            folder["agent.json"],
            "--state",
            folder["state"],
            "--broker",
            $"mqtt://127.0.0.1:{broker.Port}",
        ];
        var agent = new BackgroundLoop(token => ClockedProgram.RunAsync(serve, clock, output, token));
        try
        {
            await clock.PassUntilAsync(() => phone.Requests.Count == 1, output.ToString);
            Assert.Empty(outside.Requests);

            await broker.StartAgainAsync();
            await clock.RunSlowlyAsync(
                Eventually.HoldsAsync(() => phone.Requests.Count == 2 && outside.Requests.Count > 0, output.ToString)
            );

            await broker.KillAsync();
            var beats = outside.Requests.Count;
            await clock.PassUntilAsync(() => phone.Requests.Count == 3, output.ToString);
            Assert.Equal(beats, outside.Requests.Count);
        }
        finally
        {
            await clock.RunAsync(agent.DisposeAsync().AsTask());
        }

        Assert.Equal([false, true, false], phone.Requests.Select(static one => one.Body.Contains("is back", StringComparison.Ordinal)));
        Assert.All(phone.Requests, static one => Assert.Contains("broker", one.Body, StringComparison.Ordinal));
    }
}
