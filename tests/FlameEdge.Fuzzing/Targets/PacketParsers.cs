using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using FlameEdge.Channels;
using FlameEdge.Channels.Transfer;
using FlameEdge.Control.Content;
using FlameEdge.Diagnostics;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Direct;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;
using MQTTnet.Exceptions;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Packets and transfer headers.</summary>
internal static class PacketParsers
{
    private const int ChunkBytes = 16;
    private const int Chunks = 3;
    private const int KindAt = 5;
    private const int HeadBytesAt = 60;
    private const int HashAt = 72;
    private const int ChecksumAt = 88;
    private const int LargestMessage = 1 << 20;

    private static readonly byte[] s_body = [.. Enumerable.Range(0, Chunks * ChunkBytes).Select(static index => (byte)index)];

    public static Parser[] All() =>
        [
            new(
                "packet header",
                "Channels.Transfer.PacketHeader",
                () => Transfers().SelectMany(Parts.Split),
                input => PacketHeader.Read(Sealed(input), out _),
                typeof(PayloadException)
            ),
            new("packets of a transfer", "Channels.Transfer", Transfers, input => Task.Run(() => TakeAsync(input)).GetAwaiter().GetResult())
            {
                Share = 10,
            },
            new(
                "request for chunks",
                "Channels.Transfer.ChunkRequest",
                () => [Request()],
                input => ChunkRequest.Read(input, input.Length * Chunks, static _ => { }),
                typeof(PayloadException)
            ),
            new(
                "frame of a direct connection",
                "Mqtt.Direct.PeerFrame",
                () => [Frame()],
                input => PeerFrame.ReadHead([.. input, .. new byte[PeerFrame.HeaderBytes]], PeerFrame.LongestPacket),
                typeof(PayloadException)
            ),
            new(
                "fixed header of MQTT",
                "Mqtt.FixedHeader",
                () =>
                    [
                        [0x30, 0x80, 0x01],
                    ],
                input => FixedHeader.TryRead(input, out _),
                typeof(MqttProtocolViolationException)
            ),
            new("difference of two files", "Control.Content.ContentDifference", Differences, input =>
                ContentDifference.Apply(new(s_body), input)?.ToArray()
            ),
        ];

    // The worker is sending a message of its own, so that requests and receipts have something to answer.
    private static async Task TakeAsync(byte[] input)
    {
        var fleet = new Fleet(1);
        var clock = new TestClock();
        var options = new TransferOptions { ChunkBytes = ChunkBytes, MaximumAssemblyBytes = LargestMessage };
        Task sending;
        await using (var exchange = new Exchange(fleet.AggregatorEnd(), new SilentPort(), options, () => 1, clock, NullLogger.Instance))
        {
            exchange.Arrived(new(Fleet.Trainer(0), 1, new(1)));
            sending = exchange.SendAsync(Fleet.Trainer(0), new() { Kind = MessageKind.Model, Body = new(s_body) }, default);
            foreach (var packet in Parts.Split(input))
            {
                exchange.Take(fleet.TrainerAgent(0), Fleet.Trainer(0), new(Sealed(packet)));
                clock.Advance(options.RepeatAfter);
                await Task.Yield();
            }
        }

        try
        {
            await sending;
        }
        catch (ChannelException)
        {
            // No receipt has arrived.
        }
    }

    private static byte[] Sealed(byte[] packet)
    {
        if (packet.Length < PacketHeader.Size)
        {
            return packet;
        }

        var payload = packet[PacketHeader.Size..];
        if (packet[KindAt] == (byte)PacketKind.Whole)
        {
            var head = Math.Clamp(BitConverter.ToInt32(packet, HeadBytesAt), 0, payload.Length);
            BinaryPrimitives.WriteUInt128LittleEndian(packet.AsSpan(HashAt), ContentHash.Of(payload.AsSpan(0, head), new(payload[head..])));
        }

        var checksum = XxHash3.HashToUInt64([.. packet[..ChecksumAt], .. payload]);
        BinaryPrimitives.WriteUInt64LittleEndian(packet.AsSpan(ChecksumAt), checksum);
        return packet;
    }

    private static IEnumerable<byte[]> Transfers()
    {
        var whole = new PacketHeader
        {
            Kind = PacketKind.Whole,
            MessageKind = MessageKind.Update,
            Incarnation = 1,
            MessageId = 1,
            BodyBytes = s_body.Length,
            ContentHash = ContentHash.Of([], new(s_body)),
        };
        var offer = whole with { Kind = PacketKind.Offer, ChunkBytes = ChunkBytes, ChunkCount = Chunks };
        var chunks = s_body
            .Chunk(ChunkBytes)
            .Select((chunk, index) => Packet(offer with { Kind = PacketKind.Chunk, ChunkIndex = index }, chunk));
        yield return Parts.Join(Packet(whole, s_body), Packet(whole with { MessageId = 2 }, s_body));
        yield return Parts.Join(chunks.Prepend(Packet(offer, [])));
        yield return Parts.Join(Packet(offer, []), Packet(offer with { Kind = PacketKind.Gone }, []));
        foreach (var answer in new[] { PacketKind.Receipt, PacketKind.Hold, PacketKind.Refusal })
        {
            yield return Parts.Join(Packet(offer with { Kind = PacketKind.Request }, Request()), Packet(offer with { Kind = answer }, []));
        }
    }

    private static byte[] Packet(PacketHeader header, byte[] payload) => header.ToPacket(new(payload)).ToArray();

    private static byte[] Request()
    {
        var missing = new ChunkMap(Chunks);
        missing.Add(1);
        return ChunkRequest.Write(Chunks, missing);
    }

    private static byte[] Frame()
    {
        var frame = new byte[PeerFrame.LongestTopic];
        return frame[..PeerFrame.WriteHead(frame, "a/b", PacketHeader.Size)];
    }

    private static IEnumerable<byte[]> Differences() =>
        [
            ContentDifference.Make(s_body, [.. s_body, 1, 2], default, [])!,
            [0, .. new[] { 0, ChunkBytes, 1 }.SelectMany(BitConverter.GetBytes), 1],
        ];

    private sealed class SilentPort : IPacketPort
    {
        public int MaximumPacketBytes => LargestMessage;

        public ValueTask SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken) =>
            ValueTask.CompletedTask;
    }
}
