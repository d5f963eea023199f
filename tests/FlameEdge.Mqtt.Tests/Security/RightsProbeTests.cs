using FlameEdge.Mqtt.Access;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Mqtt.Tests.Security;

[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class RightsProbeTests
{
    // No other timer has this length, and no real clock reaches it within a test.
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(47);

    [Fact]
    public async Task A_probe_without_an_answer_ends_by_the_clock_of_its_session()
    {
        var clock = new TestClock();
        var token = TestContext.Current.CancellationToken;
        await using var broker = await Mosquitto.StartAsync();
        await using var line = new LineProxy(() => broker.Port);
        var options = new MqttOptions { Broker = new($"mqtt://127.0.0.1:{line.Port}") };
        var session = await MqttSession.ConnectAsync(options, new("desk"), clock, cancellationToken: token);
        line.Drop(PacketType.PubAck, times: int.MaxValue);

        var probe = RightsProbe.IsRefusedAsync(session, s_timeout, token);
        await Eventually.HoldsAsync(() => clock.HasTimerOf(s_timeout));
        clock.Advance(s_timeout);

        Assert.Null(await probe);
        var ending = session.DisposeAsync().AsTask();
        await clock.SkipPausesAsync(TimeSpan.FromMinutes(5), () => ending.IsCompleted);
        await ending;
    }
}
