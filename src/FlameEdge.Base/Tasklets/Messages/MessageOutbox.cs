using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets.Messages;

/// <summary>Delivers messages and notices to a peer, in order. It waits for an absent peer, and repeats after a lost line.</summary>
internal sealed class MessageOutbox(MessageSetup setup, MessagePeers peers, MessageInbox inbox, MessageReports reports)
{
    private const string FullInbox = "Its own inbox is full, so the two may wait for each other. Let both roles receive while they send";

    /// <returns>False if the peer's role has ended without the message.</returns>
    /// <exception cref="JobFailedException">The peer stays absent, or does not accept the message.</exception>
    public async Task<bool> SendAsync(MessagePeer peer, string type, ReadOnlyMemory<byte> body, CancellationToken cancellationToken)
    {
        using var turn = await peer.Turn.EnterAsync(cancellationToken);
        var head = new MessageHead { Type = type, Number = ++peer.Sent };

        // A peer that ends right after the message may leave before its receipt arrives. Its notice then confirms the message.
        if (await DeliverAsync(peer, head.With(body), cancellationToken) || peer.RoleEnd?.Arrived >= head.Number)
        {
            return true;
        }

        reports.Drop("unread", $"a {type} for {peer.Id}", "that worker has finished");
        return false;
    }

    /// <summary>Notifies a peer that this worker sends no more.</summary>
    /// <param name="end">One of the ends of <see cref="MessageHead"/>.</param>
    /// <exception cref="JobFailedException">The peer stays absent, or does not accept the notice.</exception>
    public async Task NotifyAsync(MessagePeer peer, string end, CancellationToken cancellationToken)
    {
        using var turn = await peer.Turn.EnterAsync(cancellationToken);
        var head = new MessageHead
        {
            End = end,
            Number = peer.Sent,
            Arrived = peer.Arrived,
        };
        var notice = head.With(default);
        if (peer.RoleEnd is null)
        {
            await DeliverAsync(peer, notice, cancellationToken);
        }
        else if (end == MessageHead.RoleEnd)
        {
            // The peer may still wait for the receipt of its own notice. This one tells it that it need not wait any longer.
            await TrySendAsync(peer, notice, cancellationToken);
        }
    }

    // Returns false if the peer has finished, or is no longer in the plan.
    private async Task<bool> DeliverAsync(MessagePeer peer, Message message, CancellationToken cancellationToken)
    {
        var isReported = false;
        try
        {
            while (true)
            {
                var changed = peer.Changed.Next;
                if (peer.RoleEnd is not null)
                {
                    return false;
                }

                if (await TrySendAsync(peer, message, cancellationToken))
                {
                    return true;
                }

                if (setup.Peers()?.Contains(peer.Id) == false)
                {
                    return false;
                }

                peers.ConfirmEnd(peer);
                if (!changed.IsCompleted && peer.RoleEnd is null)
                {
                    isReported |= await peers.WaitForAbsentAsync(peer.Id.Value, peer.Missed(), changed, cancellationToken);
                }
            }
        }
        finally
        {
            peers.EndWait(isReported);
        }
    }

    // Returns false if the peer is absent.
    private async Task<bool> TrySendAsync(MessagePeer peer, Message message, CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(setup.Patience.Bounded(), setup.Time, cancellationToken);
        while (true)
        {
            try
            {
                await SendOnceAsync(peer, message, deadline.Token);
                return true;
            }
            catch (ChannelException error) when (error.Fault == ChannelFault.PeerLeft)
            {
                return false;
            }
            catch (ChannelException error) when (error.Fault == ChannelFault.TimedOut)
            {
                // The transport gives up sooner than the job. The receiver recognises a repeated message by its number.
                ReportWait(peer);
            }
            catch (OperationCanceledException) when (deadline.IsOver)
            {
                var advice = inbox.IsFull ? FullInbox : "Check that its role receives and that its line works, or raise rounds.patience";
                throw reports.TimedOut($"{peer.Id} to accept a message on", advice);
            }
        }
    }

    private async Task SendOnceAsync(MessagePeer peer, Message message, CancellationToken cancellationToken)
    {
        var send = SendAsync();
        while (!send.IsCompleted && !cancellationToken.IsCancellationRequested)
        {
            await Signal.AnyAsync(MessageReports.QuietTime, setup.Time, cancellationToken, send);
            if (!send.IsCompleted && !cancellationToken.IsCancellationRequested)
            {
                ReportWait(peer);
            }
        }

        await send;

        async Task SendAsync() => await setup.Channel.SendAsync(peer.Id, message, cancellationToken);
    }

    private void ReportWait(MessagePeer peer) =>
        reports.Wait($"waits for {peer.Id} to accept a message on channel '{setup.Name}'{(inbox.IsFull ? $". {FullInbox}" : null)}");
}
