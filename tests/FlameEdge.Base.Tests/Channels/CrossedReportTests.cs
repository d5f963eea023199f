using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.Transfer;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Channels;

/// <summary>A receiver cannot see that the sender's line is slow, so its report of a loss can cross the chunk.</summary>
public sealed class CrossedReportTests
{
    private readonly FakeTimeProvider _time = new();

    [Theory]
    [InlineData(1400, 0, false)]
    [InlineData(1400, 1300, false)]
    [InlineData(1400, 1400, true)]
    [InlineData(900, 0, true)]
    public void A_slow_chunk_is_sent_again_only_for_a_report_that_cannot_have_crossed_it(int takesMs, int reportAfterMs, bool isSentAgain)
    {
        var options = new TransferOptions { StallAfter = TimeSpan.FromSeconds(1) };
        var update = new Message { Kind = MessageKind.Update, Body = new ReadOnlySequence<byte>(new byte[300]) };
        var peer = new Peer(Fleet.Aggregator, 1, new PeerCard(0));
        var message = new Outgoing(1, update, 0, 100, [peer], isBroadcast: false, quorum: 1, options.RepeatAfter, options, _time);
        var receiver = message.Targets[Fleet.Aggregator];
        message.Request(receiver, credit: 1, isRepair: false, []);
        Assert.True(message.TryTakeChunk(out var index, out var to));
        _time.Advance(TimeSpan.FromMilliseconds(takesMs));
        message.Sent(index, to);
        _time.Advance(TimeSpan.FromMilliseconds(reportAfterMs));

        message.Request(receiver, credit: 1, isRepair: true, [index]);

        Assert.Equal(isSentAgain, message.TryTakeChunk(out _, out _));
    }
}
