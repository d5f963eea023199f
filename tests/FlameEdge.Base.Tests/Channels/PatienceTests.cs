using FlameEdge.Channels;
using FlameEdge.Channels.Transfer;
using FlameEdge.Diagnostics;
using FlameEdge.Testing.Channels;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Channels;

/// <summary>A sender learns how slow its receivers are, so that a crowd is not told everything twice.</summary>
public sealed class PatienceTests
{
    private static readonly TransferOptions s_options = new() { RepeatAfter = TimeSpan.FromMilliseconds(100) };
    private readonly FakeTimeProvider _time = new();
    private readonly List<Outbound> _posted = [];
    private readonly Fleet _fleet = new(10);
    private readonly OutgoingTransfers _outbox;
    private ulong _count;

    public PatienceTests() =>
        _outbox = new OutgoingTransfers(_fleet.AggregatorEnd(), s_options, _time, new(), _posted.Add, static () => { });

    [Fact]
    public void Answers_that_came_after_a_reminder_teach_patience_too()
    {
        var first = Begin(10);
        Pass(TimeSpan.FromSeconds(1));
        AnswerAll(first);
        var reminded = _posted.Count;

        var second = Begin(10);
        Pass(TimeSpan.FromSeconds(1));
        AnswerAll(second);

        Assert.InRange(reminded, 2, 10);
        Assert.Equal(reminded + 1, _posted.Count);
    }

    [Fact]
    public void Quick_answers_to_small_messages_do_not_unteach_it()
    {
        AnswerAllAfter(Begin(10), TimeSpan.FromSeconds(1));
        for (var verdict = 0; verdict < 100; verdict++)
        {
            AnswerAllAfter(Begin(1), TimeSpan.FromMilliseconds(1));
        }

        _posted.Clear();
        AnswerAllAfter(Begin(10), TimeSpan.FromSeconds(1));

        Assert.Single(_posted);
    }

    [Fact]
    public void Where_few_lag_only_they_are_told_again()
    {
        var message = Begin(10);
        for (var index = 0; index < 8; index++)
        {
            Answer(message, index);
        }

        Pass(TimeSpan.FromMilliseconds(150));

        Assert.Equal([null, Fleet.Trainer(8), Fleet.Trainer(9)], _posted.Select(packet => packet.To));
    }

    [Fact]
    public void An_outage_of_the_broker_does_not_delay_the_repeats_of_later_messages()
    {
        var message = Begin(10);
        Pass(TimeSpan.FromSeconds(11));
        _outbox.Reconnected();
        AnswerAllAfter(message, TimeSpan.FromSeconds(4));

        Begin(10);
        _posted.Clear();
        Pass(s_options.RepeatAfter);

        Assert.Single(_posted);
    }

    [Fact]
    public void After_a_reconnect_the_pauses_between_repeats_start_short_again()
    {
        Begin(1);
        Pass(TimeSpan.FromSeconds(11));
        _posted.Clear();

        _outbox.Reconnected();
        Pass(s_options.RepeatAfter * 6);

        // At once, after two pauses, and after four more.
        Assert.Equal(3, _posted.Count);
    }

    [Fact]
    public async Task Reconnects_do_not_extend_the_wait_for_a_silent_receiver()
    {
        var sent = Begin(1).Completion.Task;
        Pass(s_options.ReceiptTimeout / 2);
        _outbox.Reconnected();
        Pass(s_options.ReceiptTimeout / 2);

        Assert.True(sent.IsFaulted);
        Assert.Equal(ChannelFault.TimedOut, (await Assert.ThrowsAsync<ChannelException>(() => sent)).Fault);
    }

    private Outgoing Begin(int trainers)
    {
        var peers = Enumerable.Range(0, trainers).Select(index => new Peer(Fleet.Trainer(index), 1, new PeerCard(0)));
        var content = new Message { Kind = MessageKind.Model, Head = new byte[10] };
        var message = new Outgoing(
            ++_count,
            content,
            0,
            1000,
            peers,
            isBroadcast: trainers > 1,
            trainers,
            _outbox.RepeatAfter,
            s_options,
            _time
        );
        _outbox.Begin(message);
        return message;
    }

    private void Pass(TimeSpan span)
    {
        for (var end = _time.GetUtcNow() + span; _time.GetUtcNow() < end; _outbox.Tick())
        {
            _time.Advance(TimeSpan.FromMilliseconds(50));
        }
    }

    private void AnswerAllAfter(Outgoing message, TimeSpan span)
    {
        Pass(span);
        AnswerAll(message);
    }

    private void AnswerAll(Outgoing message)
    {
        for (var index = 0; index < message.Targets.Count; index++)
        {
            Answer(message, index);
        }
    }

    private void Answer(Outgoing message, int index) =>
        _outbox.Answered(
            Fleet.Trainer(index),
            new PacketHeader
            {
                Kind = PacketKind.Receipt,
                Incarnation = 1,
                MessageId = message.Id,
            },
            []
        );
}
