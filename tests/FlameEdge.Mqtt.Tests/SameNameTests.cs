using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Two agents with one name at a broker that gives no reason when it throws one out, as mosquitto 2.0 does.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class SameNameTests
{
    private static readonly TimeSpan s_span = TimeSpan.FromMinutes(15);

    private readonly TestLog _log = new();

    [Fact]
    public async Task Two_agents_of_one_name_report_it_once_and_throw_each_other_out_at_most_every_30_s()
    {
        await using var broker = await Mosquitto.StartAsync();
        var clock = new TestClock();
        var first = await ConnectAsync(broker, clock);
        var second = await ConnectAsync(broker, clock);

        var hasAlerted = false;
        await clock.SkipPausesAsync(TimeSpan.FromMinutes(1), () =>
        {
            hasAlerted |= first.Alert is not null && second.Alert is not null;
            return clock.Elapsed >= s_span;
        });

        var errors = _log.Errors.ToList();
        var warnings = _log.Warnings.ToList();
        var lines = _log.Lines.ToList();

        // A session that ends waits for a connection to take its leave.
        var ending = Task.WhenAll(first.DisposeAsync().AsTask(), second.DisposeAsync().AsTask());
        await clock.SkipPausesAsync(s_span, () => ending.IsCompleted);
        await ending;

        // Each of the two has two connections.
        Assert.InRange(errors.Count, 2, 4);
        Assert.All(errors, line => Assert.StartsWith("Another client uses the name press-1", line, StringComparison.Ordinal));
        Assert.True(hasAlerted);
        Assert.InRange(warnings.Count(line => line.Contains("was lost", StringComparison.Ordinal)), 1, 20);
        Assert.InRange(lines.Count(line => line.Contains("is back", StringComparison.Ordinal)), 8, 4 * 30);
    }

    private Task<MqttSession> ConnectAsync(Mosquitto broker, TimeProvider time)
    {
        var options = new MqttOptions
        {
            Broker = new Uri($"mqtt://127.0.0.1:{broker.Port}"),
            ConnectTimeout = s_span,
            StartTimeout = s_span,
            KeepAlive = TimeSpan.FromMinutes(10),
        };
        return MqttSession.ConnectAsync(options, new AgentId("press-1"), time, _log);
    }
}
