using System.Buffers;
using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Channels.Transfer;
using FlameEdge.Testing.Channels;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Channels;

/// <summary>On a slow line what was asked for is late, not lost: to ask again would fill the line with what is in it already.</summary>
public sealed class SlowLineTests : IAsyncDisposable
{
    private static readonly TimeSpan s_tick = TimeSpan.FromMilliseconds(50);
    private readonly Fleet _fleet = new(1);
    private readonly FakeTimeProvider _time = new();
    private readonly LinePort _port = new();
    private readonly Exchange _exchange;

    public SlowLineTests()
    {
        _exchange = new Exchange(
            _fleet.AggregatorEnd(),
            _port,
            new TransferOptions { StallAfter = TimeSpan.FromSeconds(1) },
            () => 1,
            _time,
            NullLogger.Instance
        );
        _exchange.Arrived(new Peer(Fleet.Trainer(0), 1, new PeerCard(0)));
        Take(Offer, []);
    }

    public ValueTask DisposeAsync() => _exchange.DisposeAsync();

    [Fact]
    public void While_other_bytes_come_nothing_is_asked_for_twice()
    {
        _port.IsReceiving = true;

        Pass(TimeSpan.FromSeconds(59));

        Assert.Single(_port.Requests);
    }

    [Fact]
    public void But_not_for_ever()
    {
        _port.IsReceiving = true;

        Pass(TimeSpan.FromSeconds(61));

        Assert.Equal(2, _port.Requests.Count);
    }

    [Fact]
    public void On_a_silent_line_it_is_asked_for_after_a_second()
    {
        Pass(TimeSpan.FromSeconds(1.2));

        Assert.Equal(2, _port.Requests.Count);
    }

    [Fact]
    public void What_was_overtaken_is_lost()
    {
        _port.IsReceiving = true;
        Take(Offer with { Kind = PacketKind.Chunk, ChunkIndex = 1 }, new byte[100]);

        Pass(TimeSpan.FromSeconds(1.2));

        Assert.Equal(2, _port.Requests.Count);
    }

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, 2)]
    public void A_sender_that_was_away_is_asked_again_and_one_that_only_tells_something_else_of_itself_is_not(bool wasAway, int requests)
    {
        if (wasAway)
        {
            _exchange.Departed(Fleet.Trainer(0));
        }

        _exchange.Arrived(new Peer(Fleet.Trainer(0), 1, new PeerCard(40)));
        Pass(TimeSpan.FromMilliseconds(100));

        Assert.Equal(requests, _port.Requests.Count);
    }

    private static PacketHeader Offer =>
        new()
        {
            Kind = PacketKind.Offer,
            MessageKind = MessageKind.Update,
            Incarnation = 1,
            MessageId = 5,
            BodyBytes = 300,
            ChunkBytes = 100,
            ChunkCount = 3,
        };

    private void Pass(TimeSpan span)
    {
        for (var passed = TimeSpan.Zero; passed < span; passed += s_tick)
        {
            _time.Advance(s_tick);
        }

        // Answers are numbered and leave on other threads, which may overtake each other: this one's number tells how many there are to
        // wait for.
        Take(
            new PacketHeader
            {
                Kind = PacketKind.Whole,
                MessageKind = MessageKind.Update,
                Incarnation = 1,
                MessageId = 6,
            },
            []
        );
        Assert.True(_port.AllAnswered.Task.Wait(Seat.Bound));
    }

    private void Take(PacketHeader header, byte[] payload) =>
        _exchange.Take(_fleet.TrainerAgent(0), Fleet.Trainer(0), header.ToPacket(new ReadOnlySequence<byte>(payload)));

    private sealed class LinePort : IPacketPort
    {
        private readonly Lock _gate = new();
        private uint _answers;
        private uint? _expected;

        public int MaximumPacketBytes => int.MaxValue;

        public bool IsReceiving { get; set; }

        public ConcurrentQueue<PacketHeader> Requests { get; } = [];

        public TaskCompletionSource AllAnswered { get; } = new();

        public ValueTask SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken)
        {
            var header = PacketHeader.Read(packet.ToArray(), out _);
            if (header.Kind is PacketKind.Request or PacketKind.Probe)
            {
                Requests.Enqueue(header);
            }

            lock (_gate)
            {
                _answers++;
                if (header.Kind == PacketKind.Receipt)
                {
                    _expected = header.Sequence;
                }

                if (_answers == _expected)
                {
                    AllAnswered.TrySetResult();
                }
            }

            return ValueTask.CompletedTask;
        }
    }
}
