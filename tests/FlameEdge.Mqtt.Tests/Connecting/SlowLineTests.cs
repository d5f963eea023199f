using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>Models over a line that needs long for them.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class SlowLineTests
{
    // A chunk of usual size takes 11 s; the broker waits 3 s for a sign of life.
    private const int BytesPerSecond = 24_000;
    private const int ModelBytes = 200_000;
    private static readonly TimeSpan s_keepAlive = TimeSpan.FromSeconds(2);

    private readonly VirtualClock _clock = new();

    [Fact]
    public async Task A_model_is_sent_over_a_slow_line_without_losing_the_connection()
    {
        await using var broker = await Mosquitto.StartAsync();
        await using var cable = new TcpProxy(() => broker.Port) { HidesKeepAlive = true };
        await _clock.RunAsync(SendAsync(cable.Port));
    }

    private async Task SendAsync(int port)
    {
        await using var line = new LineProxy(() => port) { BytesPerSecond = BytesPerSecond, Time = _clock };
        var log = new TestLog();
        var fleet = new Fleet(1);
        await using var hub = await MqttSession.ConnectAsync(OptionsOf(port), fleet.AggregatorAgent, _clock);
        await using var device = await MqttSession.ConnectAsync(OptionsOf(line.Port), fleet.TrainerAgent(0), _clock, log);
        await using var aggregator = await Seat.TakeAsync(new MqttChannelBackend(hub), fleet.AggregatorEnd());
        await using var trainer = await Seat.TakeAsync(new MqttChannelBackend(device), fleet.TrainerEnd(0));
        await trainer.MeetsAsync(Fleet.Aggregator);
        var connects = line.Connects;
        var model = new byte[ModelBytes];
        new Random(1).NextBytes(model);

        var update = new Message
        {
            Kind = MessageKind.Update,
            Round = 1,
            Body = new ReadOnlySequence<byte>(model),
        };
        await trainer.Channel.SendAsync(Fleet.Aggregator, update, CancellationToken.None);

        Assert.Equal(connects, line.Connects);
        Assert.InRange(line.LongestSilence, TimeSpan.FromMilliseconds(1), 1.5 * s_keepAlive);
        Assert.Empty(log.Warnings);
        Assert.InRange(((IMeteredChannel)trainer.Channel).Traffic.Sent, ModelBytes, ModelBytes * 1.05);
    }

    private static MqttOptions OptionsOf(int port) =>
        new()
        {
            Broker = new($"mqtt://127.0.0.1:{port}"),
            KeepAlive = s_keepAlive,
            ConnectTimeout = Eventually.Limit,
        };
}
