using System.Buffers;
using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Channels.Forms;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets.Messages;

/// <summary>Reads the events of a channel, and gives the role streams of its messages.</summary>
internal sealed class MessageInbox(MessageSetup setup, MessagePeers peers, MessageReports reports)
{
    private readonly UnreadMessages _unread = new(reports);
    private readonly StoredEnds _ends = new(setup, reports);

    /// <summary>True if no more messages are read until the role receives some.</summary>
    public bool IsFull => _unread.IsFull;

    /// <summary>Reads until the channel is closed. This is the channel's one reader.</summary>
    /// <param name="restarted">Called for a peer that has started again.</param>
    public async Task ReadAsync(Action<MessagePeer> restarted, CancellationToken cancellationToken)
    {
        await _ends.LoadAsync(peers, cancellationToken);
        await foreach (var happened in setup.Channel.ReceiveAsync(cancellationToken))
        {
            var peer = peers[happened.Worker];
            switch (happened)
            {
                case PeerJoined joined when peer.Join(joined.Peer.Incarnation):
                    await _ends.RemoveAsync(peer);
                    restarted(peer);
                    break;
                case PeerLeft:
                    peer.Leave();
                    break;
                case MessageArrived arrived:
                    using (arrived)
                    {
                        await TakeAsync(peer, arrived.Message);
                    }

                    break;
                default:
                    break;
            }

            peers.Changed.Send();
            await _unread.WaitForRoomAsync(cancellationToken);
        }
    }

    /// <summary>The messages of these types, until all peers have sent all.</summary>
    /// <exception cref="JobFailedException">All open peers have been absent for too long, or messages are lost.</exception>
    /// <exception cref="InvalidOperationException">Messages of one of these types were dropped for room.</exception>
    public async IAsyncEnumerable<Received<T>> ReceiveAsync<T>(
        MessageForm[] forms,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var types = Array.ConvertAll(forms, static form => form.Name);
        _unread.Want(types);
        try
        {
            while (await NextAsync(types, cancellationToken) is { } next)
            {
                if (Read(forms[Array.IndexOf(types, next.Type)], next) is T message)
                {
                    yield return new(next.From, message);
                }
            }
        }
        finally
        {
            _unread.Unwant(types);
        }
    }

    /// <inheritdoc cref="UnreadMessages.Close"/>
    public void Close() => _unread.Close();

    private async ValueTask TakeAsync(MessagePeer peer, Message message)
    {
        if (MessageHead.Of(message) is not { } head)
        {
            reports.Drop("malformed", $"a message from {peer.Id}", "it names no type, so its sender does not use MessagesOf");
            return;
        }

        if (head.End == MessageHead.RoleEnd)
        {
            await _ends.AddAsync(peer, head.Number);
        }

        var missing = peer.Take(head);
        if (missing > 0)
        {
            const string Why = "they were sent before this worker restarted, or their send failed";
            reports.Drop("unread", $"{missing} of the messages from {peer.Id}", Why, missing);
        }

        if (head.Type is null || missing < 0)
        {
            return;
        }

        if (message.Body.Length > MessageChannel.MaximumBytes)
        {
            reports.Drop("too large", $"a message from {peer.Id}", $"it has more than {MessageChannel.MaximumBytes} bytes");
            return;
        }

        _unread.Add(new(peer.Id, head.Type, message.Body.ToArray()));
    }

    private object? Read(MessageForm form, UnreadMessage message)
    {
        try
        {
            return form.Read(message.Body);
        }
        catch (PayloadException error)
        {
            reports.Drop("malformed", $"a message from {message.From}", $"it does not fit {form.Name}, because {error.Message}");
            return null;
        }
    }

    private async ValueTask<UnreadMessage?> NextAsync(string[] types, CancellationToken cancellationToken)
    {
        var began = setup.Time.GetTimestamp();
        var isReported = false;
        try
        {
            while (true)
            {
                cancellationToken.ThrowIfCancellationRequested();
                var changed = peers.Changed.Next;
                if (_unread.Take(types) is { } message)
                {
                    return message;
                }

                var planned = await peers.PlannedAsync(cancellationToken);
                var open = OpenOf(planned);
                if (open is [])
                {
                    // The last message and its sender's notice may both have arrived since the look above.
                    return _unread.Take(types) ?? EndOfStream(planned);
                }

                _unread.MakeRoom();
                isReported |= await WaitAsync(open, types, setup.Time.GetElapsedTime(began), changed, cancellationToken);
            }
        }
        finally
        {
            peers.EndWait(isReported);
        }
    }

    private MessagePeer[] OpenOf(IReadOnlyList<MessagePeer> planned)
    {
        // While the inbox is full, a peer's return is not seen.
        foreach (var peer in _unread.IsFull ? [] : planned)
        {
            peers.ConfirmEnd(peer);
        }

        return [.. planned.Where(static peer => !peer.HasSentAll)];
    }

    // A normal end would let the job succeed without these messages.
    private UnreadMessage? EndOfStream(IReadOnlyList<MessagePeer> planned)
    {
        WorkerId[] lost = [.. planned.Where(static peer => peer.HasLostMessages).Select(static peer => peer.Id)];
        return lost is [] ? null : throw reports.Lost(lost);
    }

    // A peer that is present may take any time for its next message. While the inbox is full, arrivals are not seen.
    private async Task<bool> WaitAsync(
        MessagePeer[] open,
        string[] types,
        TimeSpan waited,
        Task changed,
        CancellationToken cancellationToken
    )
    {
        var names = ShortList.Of(open.Select(static peer => peer.Id));
        if (!_unread.IsFull && !Array.Exists(open, static peer => peer.IsPresent))
        {
            return await peers.WaitForAbsentAsync(names, open.Min(static peer => peer.Missed()), changed, cancellationToken);
        }

        if (waited >= MessageReports.QuietTime)
        {
            reports.Wait($"waits for {string.Join(" or ", types)} from {names} on channel '{setup.Name}', or for their end");
        }

        await Signal.AnyAsync(MessageReports.QuietTime, setup.Time, cancellationToken, changed);
        return false;
    }
}
