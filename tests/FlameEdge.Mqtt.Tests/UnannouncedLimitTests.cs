using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Mqtt.Probing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Mqtt.Tests;

/// <summary>A broker that accepts less than it announces, with the limits of AWS IoT Core.</summary>
[Collection(nameof(BrokerContract))]
[Trait("group", "broker")]
public sealed class UnannouncedLimitTests
{
    private const int PayloadLimit = 131_072;
    private static readonly MosquittoSetup s_setup = new() { More = ["max_packet_size 149504", $"message_size_limit {PayloadLimit}"] };

    [Theory]
    [InlineData(140_000)] // One packet by the announced limit.
    [InlineData(600_000)]
    public async Task The_first_large_message_arrives_once_in_both_directions(int bytes)
    {
        var token = TestContext.Current.CancellationToken;
        await using var bench = new BrokerBench(new MosquittoTestBroker(await Mosquitto.StartAsync(s_setup)));
        bench.Configure = static options => options.Transfer.ChunkBytes = 256 * 1024;
        var fleet = new Fleet(1);
        await using var hub = await Seat.TakeAsync(await bench.BackendAsync(fleet.AggregatorAgent), fleet.AggregatorEnd());
        await using var device = await Seat.TakeAsync(await bench.BackendAsync(fleet.TrainerAgent(0)), fleet.TrainerEnd(0));
        await hub.MeetsAsync(Fleet.Trainer(0));
        await device.MeetsAsync(Fleet.Aggregator);
        var body = new byte[bytes];
        new Random(bytes).NextBytes(body);

        // Parts are small until a line has shown its speed.
        const int Rounds = 6;
        for (var round = 1; round <= Rounds; round++)
        {
            var message = new Message
            {
                Kind = MessageKind.Update,
                Round = round,
                Body = new ReadOnlySequence<byte>(body),
            };
            await hub.Channel.BroadcastAsync(message, quorum: 1, token).WaitAsync(Seat.Bound, token);
            await device.Channel.SendAsync(Fleet.Aggregator, message, token).WaitAsync(Seat.Bound, token);
        }

        foreach (var seat in new[] { hub, device })
        {
            await seat.ReceivesAsync(Rounds);
            Assert.Equal(Enumerable.Range(1, Rounds), seat.Messages.Select(static message => message.Round));
            Assert.All(seat.Messages, message => Assert.Equal(body, message.Body));
        }

        Assert.Empty(bench.Log.Errors);
    }

    [Fact]
    public async Task The_probe_finds_the_limit()
    {
        await using var broker = await Mosquitto.StartAsync(s_setup);
        var options = new MqttOptions { Broker = new Uri($"mqtt://127.0.0.1:{broker.Port}") };

        var found = await BrokerProbe.RunAsync(options, name: null, TestContext.Current.CancellationToken);

        Assert.InRange(found.MaximumPacketBytes.GetValueOrDefault(), PayloadLimit * 15 / 16, PayloadLimit + 256);
        Assert.Empty(found.UnmetNeeds);
    }

    [Theory]
    [InlineData(148_992, 131_072)]
    [InlineData(131_072, 65_536)]
    [InlineData(300, int.MaxValue)]
    public void The_limit_is_the_power_of_two_below_the_smallest_refusal(int refused, int expected)
    {
        var limit = new PacketLimit(static (_, _) => { });

        limit.Refuse(refused);
        limit.Refuse(refused + 100);

        Assert.Equal(expected, limit.Bytes);
    }
}
