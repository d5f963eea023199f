using FlameEdge.Mqtt.Tests.Connecting;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Two agents with one name at a broker that gives no reason when it throws one out, as mosquitto 2.0 does.</summary>
public sealed class SameNameTests
{
    private static readonly TimeSpan Span = TimeSpan.FromMinutes(15);

    private readonly TestLog log = new();

    [Fact]
    public async Task Two_agents_of_one_name_report_it_once_and_throw_each_other_out_at_most_every_30_s()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var clock = new QuickClock();
        await using var first = await ConnectAsync(broker, clock.Time);
        await using var second = await ConnectAsync(broker, clock.Time);

        var hasAlerted = false;
        await Eventually.HoldsAsync(() =>
        {
            hasAlerted |= first.Alert is not null && second.Alert is not null;
            return clock.Time.GetUtcNow() - clock.Time.Start >= Span;
        });

        // Each of the two has two connections.
        Assert.InRange(log.Errors.Count(), 2, 4);
        Assert.All(log.Errors, line => Assert.StartsWith("Another client uses the name press-1", line, StringComparison.Ordinal));
        Assert.True(hasAlerted);
        Assert.InRange(log.Warnings.Count(line => line.Contains("was lost", StringComparison.Ordinal)), 1, 20);
        Assert.InRange(log.Count(line => line.Contains("is back", StringComparison.Ordinal)), 8, 4 * 30);
    }

    private Task<MqttSession> ConnectAsync(Mosquitto broker, TimeProvider time)
    {
        var options = new MqttOptions { Broker = new Uri($"mqtt://127.0.0.1:{broker.Port}"), ConnectTimeout = Span, StartTimeout = Span, KeepAlive = TimeSpan.FromMinutes(10) };
        return MqttSession.ConnectAsync(options, new AgentId("press-1"), time, log);
    }
}
