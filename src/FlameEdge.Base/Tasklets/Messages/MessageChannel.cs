using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using FlameEdge.Channels;
using FlameEdge.Channels.Forms;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Tasklets.Messages;

/// <summary>A worker's end of a channel, on which it sends and receives records of your own. Thread-safe.</summary>
/// <remarks>
/// It joins the channel, waits for its peers, and notifies them when the role has ended. A peer may be absent for <c>rounds.patience</c>.
/// The messages of one sender arrive once and in order. Sender and receiver need types with the same name and the same fields.
/// </remarks>
[SuppressMessage("Design", "CA1001", Justification = "The worker closes it after the role, which must not dispose it.")]
public sealed class MessageChannel
{
    /// <summary>The size limit of a message as JSON: 1 MiB.</summary>
    public const int MaximumBytes = MessageForm.MaximumBytes;

    private readonly MessageSetup _setup;
    private readonly MessageReports _reports;
    private readonly MessagePeers _peers;
    private readonly MessageInbox _inbox;
    private readonly MessageOutbox _outbox;
    private readonly TaskGroup _background;
    private readonly Task _joined;
    private volatile bool _isComplete;

    internal MessageChannel(MessageSetup setup)
    {
        _setup = setup;
        _reports = new(setup);
        _peers = new(setup, _reports);
        _inbox = new(setup, _peers, _reports);
        _outbox = new(setup, _peers, _inbox, _reports);
        _background = new(FailureLog.Of(setup.Logger, $"Channel '{setup.Name}' of {setup.Self}"));
        _background.AddOnPool(stopping => _inbox.ReadAsync(NotifyAgain, stopping));
        _joined = setup.Channel.JoinAsync(new PeerCard(0), _background.Stopping);
    }

    /// <summary>The workers at the other end that have not finished, in the job's order. Some may not have started yet.</summary>
    public IReadOnlyList<WorkerId> Peers => [.. (_setup.Peers() ?? []).Where(id => _peers[id].RoleEnd is null)];

    /// <summary>The number of messages that this worker has dropped on this channel. Its log has the reasons.</summary>
    public long Dropped => _reports.Dropped;

    /// <summary>Sends a message to all peers, and completes when they have it. It waits for those that have not joined yet.</summary>
    /// <typeparam name="T">A record, class or struct whose public properties hold the message.</typeparam>
    /// <returns>False if a peer has finished before the message reached it. That is also counted and logged.</returns>
    /// <exception cref="ArgumentException">The message exceeds <see cref="MaximumBytes"/>, or has a forbidden value.</exception>
    /// <exception cref="NotSupportedException">The type cannot be a message.</exception>
    /// <exception cref="InvalidOperationException"><see cref="CompleteAsync"/> was called before.</exception>
    /// <exception cref="JobFailedException">A peer stays absent, or does not accept the message. The other peers have it.</exception>
    public Task<bool> SendAsync<[DynamicallyAccessedMembers(MessageForm.Members)] T>(T message, CancellationToken cancellationToken)
        where T : notnull => SendAsync(null, _setup.Forms.Of<T>(), message, cancellationToken);

    /// <summary>Sends a message to one peer, such as a reply, and completes when the peer has it.</summary>
    /// <inheritdoc cref="SendAsync{T}(T, CancellationToken)"/>
    public Task<bool> SendAsync<[DynamicallyAccessedMembers(MessageForm.Members)] T>(
        WorkerId to,
        T message,
        CancellationToken cancellationToken
    )
        where T : notnull => SendAsync(to, _setup.Forms.Of<T>(), message, cancellationToken);

    /// <summary>
    /// Returns the messages of one type. The stream ends when every peer has finished, or has called <see cref="CompleteAsync"/>.
    /// </summary>
    /// <remarks>
    /// A message that does not fit the type is counted, logged and dropped. Messages of other types stay for another call, up to 1024
    /// messages or 16 MiB in all. Beyond that the oldest are dropped. You may leave the stream early, and continue with a new one.
    /// </remarks>
    /// <exception cref="NotSupportedException">The type cannot be a message.</exception>
    /// <exception cref="InvalidOperationException">Messages of this type were dropped while the role received other types.</exception>
    /// <exception cref="JobFailedException">
    /// All peers that have not finished have been absent for <c>rounds.patience</c>. Or a peer sent messages and finished before this
    /// worker restarted.
    /// </exception>
    public IAsyncEnumerable<Received<T>> ReceiveAsync<[DynamicallyAccessedMembers(MessageForm.Members)] T>(
        CancellationToken cancellationToken
    )
        where T : notnull => StreamAsync<T>([_setup.Forms.Of<T>()], cancellationToken);

    /// <summary>Returns the messages of two types in one stream, in order of arrival.</summary>
    /// <inheritdoc cref="ReceiveAsync{T}(CancellationToken)"/>
    public IAsyncEnumerable<Received<object>> ReceiveAsync<
        [DynamicallyAccessedMembers(MessageForm.Members)] T1,
        [DynamicallyAccessedMembers(MessageForm.Members)] T2
    >(CancellationToken cancellationToken)
        where T1 : notnull
        where T2 : notnull => StreamAsync<object>([_setup.Forms.Of<T1>(), _setup.Forms.Of<T2>()], cancellationToken);

    /// <summary>Returns the messages of three types in one stream, in order of arrival.</summary>
    /// <inheritdoc cref="ReceiveAsync{T}(CancellationToken)"/>
    public IAsyncEnumerable<Received<object>> ReceiveAsync<
        [DynamicallyAccessedMembers(MessageForm.Members)] T1,
        [DynamicallyAccessedMembers(MessageForm.Members)] T2,
        [DynamicallyAccessedMembers(MessageForm.Members)] T3
    >(CancellationToken cancellationToken)
        where T1 : notnull
        where T2 : notnull
        where T3 : notnull => StreamAsync<object>([_setup.Forms.Of<T1>(), _setup.Forms.Of<T2>(), _setup.Forms.Of<T3>()], cancellationToken);

    /// <summary>
    /// Notifies the peers that this worker sends no more, so that their streams can end. The worker can still receive. A role that ends
    /// after its last message need not call this.
    /// </summary>
    /// <exception cref="JobFailedException">A peer stays absent, or does not accept the notice.</exception>
    public Task CompleteAsync(CancellationToken cancellationToken)
    {
        _isComplete = true;
        return NotifyAllAsync(MessageHead.SendingEnd, cancellationToken);
    }

    /// <summary>Notifies the peers that the role has ended. The role's work is done, so a peer that stays absent is only logged.</summary>
    internal async Task FinishAsync(CancellationToken cancellationToken)
    {
        _isComplete = true;
        _inbox.Close();
        await TryNotifyAsync(NotifyAllAsync(MessageHead.RoleEnd, cancellationToken));
    }

    /// <summary>Stops reading. After a failure of the role, the peers get no notice, and wait for its next run.</summary>
    internal async Task CloseAsync()
    {
        await _background.DisposeAsync();
        await _joined.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _inbox.Close();
        _reports.ReportTotal();
    }

    private async Task<bool> SendAsync(WorkerId? to, MessageForm form, object message, CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(message);
        if (_isComplete)
        {
            throw new InvalidOperationException($"{_setup.Self} has completed channel '{_setup.Name}'. Send before CompleteAsync");
        }

        var body = form.Write(message);
        await _joined.WaitAsync(cancellationToken);
        var peers = await _peers.PlannedAsync(cancellationToken);
        if (to is { } one)
        {
            return peers.FirstOrDefault(peer => peer.Id == one) is { } found
                ? await _outbox.SendAsync(found, form.Name, body, cancellationToken)
                : throw new ArgumentException(
                    $"{one} is no peer of {_setup.Self} on channel '{_setup.Name}'. Choose one of Peers",
                    nameof(to)
                );
        }

        var outcomes = await Task.WhenAll(peers.Select(peer => _outbox.SendAsync(peer, form.Name, body, cancellationToken)));
        return !outcomes.Contains(false);
    }

    private async IAsyncEnumerable<Received<T>> StreamAsync<T>(
        MessageForm[] forms,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await _joined.WaitAsync(cancellationToken);
        await foreach (var received in _inbox.ReceiveAsync<T>(forms, cancellationToken))
        {
            yield return received;
        }
    }

    // Without this notice, the streams of a restarted peer would never end.
    private void NotifyAgain(MessagePeer peer)
    {
        if (_isComplete)
        {
            _background.Add(stopping => TryNotifyAsync(_outbox.NotifyAsync(peer, MessageHead.SendingEnd, stopping)));
        }
    }

    private async Task NotifyAllAsync(string end, CancellationToken cancellationToken)
    {
        await _joined.WaitAsync(cancellationToken);
        var peers = await _peers.PlannedAsync(cancellationToken);
        await Task.WhenAll(peers.Select(peer => _outbox.NotifyAsync(peer, end, cancellationToken)));
    }

    private async Task TryNotifyAsync(Task notice)
    {
        try
        {
            await notice;
        }
        catch (FlameEdgeException error)
        {
            _reports.NoticeFailed(error.Message);
        }
    }
}
