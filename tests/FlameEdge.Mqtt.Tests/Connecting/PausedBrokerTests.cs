using System.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>The kit's clock does not outrun a real broker. All tests with both rely on this.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "broker")]
public sealed class PausedBrokerTests
{
    [Fact]
    public async Task No_time_passes_while_the_broker_is_paused()
    {
        var clock = new VirtualClock();
        await using var broker = await Mosquitto.StartAsync();
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{broker.Port}"), ConnectTimeout = Eventually.Limit };
        var script = $"kill -STOP {broker.Id}; echo paused; sleep 1; kill -CONT {broker.Id}";
        using var pause = new Process
        {
            StartInfo = new("sh", ["-c", script]) { UseShellExecute = false, RedirectStandardOutput = true },
        };
        pause.Start();
        await pause.StandardOutput.ReadLineAsync();

        var session = await clock.RunAsync(MqttSession.ConnectAsync(options, new("press"), clock));

        Assert.Equal(TimeSpan.Zero, clock.Elapsed);
        await clock.RunAsync(session.DisposeAsync().AsTask());
    }
}
