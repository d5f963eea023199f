using System.Buffers;
using CsCheck;
using FlameEdge.Channels;
using FlameEdge.Channels.Transfer;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Tests.Channels;

/// <summary>A message above 4 KiB that fits in one packet is sent again only on request.</summary>
public sealed class SinglePacketTests
{
    private const int Messages = 4;

    [Fact]
    public void Each_receiver_gets_it_once_whatever_the_network_does() =>
        Gen.Select(Gen.Int, Gen.Double[0, 0.2], Gen.Double[0, 0.3], Gen.Int[4097, 200_000], Gen.Bool)
            .Seeded()
            .Sample(
                (seed, loss, repeats, bytes, isBroadcast) => SendAsync(seed, loss, repeats, bytes, isBroadcast).GetAwaiter().GetResult(),
                iter: 12,
                threads: 1
            );

    [Theory]
    [InlineData(4097, false)]
    [InlineData(200_000, false)]
    [InlineData(4096, true)]
    public async Task A_silent_receiver_gets_no_second_copy(int bytes, bool isRepeated)
    {
        await using var network = new LossyNetwork(1, loss: 1, 0, 0);
        var fleet = new Fleet(1);
        await using var aggregator = network.Join(fleet.AggregatorEnd(), new());
        await using var trainer = network.Join(fleet.TrainerEnd(0), new() { ReceiptTimeout = TimeSpan.FromSeconds(5) });
        network.MeetAll();

        var sending = trainer.Channel.SendAsync(Fleet.Aggregator, MessageOf(bytes, 1), CancellationToken.None);
        await Assert.ThrowsAsync<ChannelException>(() => network.RunAsync(sending));

        Assert.Equal(isRepeated, network.BytesFrom(Fleet.Trainer(0)) > bytes + 1000);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    public async Task A_model_with_the_receivers_address_replaces_the_lost_broadcast_of_its_own_round(int round, int received)
    {
        await using var network = new LossyNetwork(1, loss: 1, 0, 0);
        var fleet = new Fleet(1);
        await using var aggregator = network.Join(fleet.AggregatorEnd(), new());
        await using var trainer = network.Join(fleet.TrainerEnd(0), new());
        network.MeetAll();
        var broadcast = aggregator.Channel.BroadcastAsync(MessageOf(60_000, 1), 1, CancellationToken.None);
        await network.RunAsync(network.PassAsync(TimeSpan.FromMilliseconds(100)));
        network.Loss = 0;

        var copy = aggregator.Channel.SendAsync(Fleet.Trainer(0), MessageOf(60_000, round), CancellationToken.None);
        await network.RunAsync(Task.WhenAll(broadcast, copy, network.PassAsync(TimeSpan.FromSeconds(5))));

        await trainer.ReceivesAsync(received);
        Assert.Equal(received, trainer.Messages.Count());
    }

    private static async Task SendAsync(int seed, double loss, double repeats, int bytes, bool isBroadcast)
    {
        await using var network = new LossyNetwork(seed, loss, repeats, reorders: 0.5);
        var fleet = new Fleet(2);
        var options = new TransferOptions { RepeatAfter = TimeSpan.FromMilliseconds(50), StallAfter = TimeSpan.FromMilliseconds(100) };
        await using var aggregator = network.Join(fleet.AggregatorEnd(), options);
        await using var first = network.Join(fleet.TrainerEnd(0), options);
        await using var second = network.Join(fleet.TrainerEnd(1), options);
        network.MeetAll();

        for (var round = 0; round < Messages; round++)
        {
            var message = MessageOf(bytes, round);
            await network.RunAsync(
                isBroadcast
                    ? aggregator.Channel.BroadcastAsync(message, 2, CancellationToken.None)
                    : aggregator.Channel.SendAsync(Fleet.Trainer(0), message, CancellationToken.None)
            );
        }

        await network.RunAsync(network.PassAsync(TimeSpan.FromSeconds(1)));
        foreach (var receiver in isBroadcast ? (Seat[])[first, second] : [first])
        {
            await receiver.ReceivesAsync(Messages);
            Assert.Equal(Enumerable.Range(0, Messages), receiver.Messages.Select(static message => message.Round));
            Assert.All(receiver.Messages, message => Assert.Equal(MessageOf(bytes, message.Round).Body.ToArray(), message.Body));
        }
    }

    private static Message MessageOf(int bytes, int round)
    {
        var body = new byte[bytes];
        new Random(round).NextBytes(body);
        return new()
        {
            Kind = MessageKind.Model,
            Round = round,
            Body = new(body),
        };
    }
}
