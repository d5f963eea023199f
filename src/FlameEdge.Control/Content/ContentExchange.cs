using System.Buffers;
using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Runtime.ExceptionServices;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Content;

/// <summary>
/// Exchanges content by its hash over a <c>spec</c> channel. Each side serves what it has and fetches what it lacks, and both can send
/// small notes. Thread-safe.
/// </summary>
internal sealed class ContentExchange : IAsyncDisposable
{
    private const MessageKind Ask = (MessageKind)16;
    private const MessageKind Content = (MessageKind)17;
    private const MessageKind Absent = (MessageKind)18;
    private const MessageKind Note = (MessageKind)19;
    private const MessageKind Difference = (MessageKind)20;

    // The asker has refused the content as too large. The body has the content's length, in 8 bytes.
    private const MessageKind TooLarge = (MessageKind)21;
    private const int HashLength = 64;

    // Limits concurrent answers, because each may be a whole model.
    private const int MaxAnswers = 4;
    private static readonly TimeSpan s_meetingBound = TimeSpan.FromSeconds(5);

    private readonly SemaphoreSlim _answering = new(MaxAnswers);
    private readonly ConcurrentDictionary<ContentRequest, bool> _asked = new();
    private readonly IChannel _channel;
    private readonly TimeProvider _time;
    private readonly Func<string, CancellationToken, ValueTask<ReadOnlySequence<byte>?>> _find;
    private readonly Action<WorkerId, ReadOnlyMemory<byte>> _onNote;
    private readonly Action<Peer> _joined;
    private readonly TaskGroup _tasks;
    private readonly Signal _arrivals = new();
    private volatile Exception? _failure;

    /// <param name="channel">An opened end that has not joined. It is disposed with this object.</param>
    /// <param name="time">The clock for timeouts.</param>
    /// <param name="find">Looks up content by its SHA-256 in lower-case hex. Returns null for unknown content.</param>
    /// <param name="told">Receives the notes of peers. It must return quickly.</param>
    /// <param name="joined">Called when a peer joins or returns. It must return quickly.</param>
    public ContentExchange(
        IChannel channel,
        TimeProvider time,
        Func<string, CancellationToken, ValueTask<ReadOnlyMemory<byte>?>> find,
        Action<WorkerId, ReadOnlyMemory<byte>>? told = null,
        Action<Peer>? joined = null
    )
        : this(async (hash, token) => await find(hash, token) is { } content ? new(content) : null, channel, time, told, joined) { }

    /// <summary>Serves content that lies in several parts, which need not be joined.</summary>
    internal ContentExchange(
        Func<string, CancellationToken, ValueTask<ReadOnlySequence<byte>?>> find,
        IChannel channel,
        TimeProvider time,
        Action<WorkerId, ReadOnlyMemory<byte>>? told,
        Action<Peer>? joined
    )
    {
        _channel = channel;
        _time = time;
        _find = find;
        _onNote = told ?? ((_, _) => { });
        _joined = joined ?? (_ => { });
        _tasks = new(error => _failure = error);
        _tasks.AddOnPool(PumpAsync);
    }

    /// <summary>
    /// Takes the hashes of the wanted and the known content, and returns their difference. A null result sends the whole content.
    /// </summary>
    internal Func<string, string, byte[]?>? Differences { get; init; }

    /// <summary>The peers that are on the channel.</summary>
    public IReadOnlyList<Peer> Peers => _channel.Peers;

    /// <summary>The underlying channel, through which the placement can be changed; null if the channel does not support that.</summary>
    public IPlacedChannel? Placed => _channel as IPlacedChannel;

    /// <summary>The bytes that the channel has moved; zero if it does not count them.</summary>
    internal ChannelTraffic Traffic => (_channel as IMeteredChannel)?.Traffic ?? default;

    /// <summary>True while content is on its way to a peer. The channel's timeouts end a transfer that has stalled.</summary>
    internal bool IsSending => _answering.CurrentCount < MaxAnswers;

    /// <summary>The name of <paramref name="content"/>: SHA-256 in lower-case hex.</summary>
    public static string HashOf(ReadOnlySpan<byte> content) => Convert.ToHexStringLower(SHA256.HashData(content));

    /// <summary>Joins the channel.</summary>
    public Task JoinAsync(CancellationToken cancellationToken) => _channel.JoinAsync(new PeerCard(0), cancellationToken);

    /// <summary>Fetches content from a peer and checks its hash. Waits for a peer that has not joined yet.</summary>
    /// <exception cref="ChannelException">
    /// The peer does not have the content, or did not join or send anything within <paramref name="bound"/>. Or the content is too large
    /// for this end, or this end was closed.
    /// </exception>
    public async Task<byte[]> FetchAsync(WorkerId from, string hash, TimeSpan bound, CancellationToken cancellationToken)
    {
        using var content = await FetchAsync(from, hash, null, bound, cancellationToken);
        return content.Bytes.ToArray();
    }

    /// <summary>Sends a small note to a peer: JSON by convention, up to 16 KiB.</summary>
    public Task TellAsync(WorkerId to, ReadOnlyMemory<byte> note, CancellationToken cancellationToken) =>
        _channel.SendAsync(to, new Message { Kind = Note, Head = note }, cancellationToken);

    /// <summary>Leaves the channel and closes it.</summary>
    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await _channel.DisposeAsync();
        _answering.Dispose();
        if (_failure is { } error)
        {
            ExceptionDispatchInfo.Throw(error);
        }
    }

    /// <summary>
    /// Fetches content without copying it. The result lies in the channel's buffer, so dispose of it soon. If the peer sends a difference,
    /// most of the result shares memory with <paramref name="known"/>.
    /// </summary>
    internal async Task<BlobContent> FetchAsync(
        WorkerId from,
        string hash,
        KnownContent? known,
        TimeSpan bound,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new TransferDeadline(bound, _time, () => ProgressOf(from), cancellationToken);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, _tasks.Stopping);
        try
        {
            while (true)
            {
                await ThereAsync(from, either.Token);
                var request = new ContentRequest(from, hash);
                BlobContent? result = null;
                _asked[request] = true;
                try
                {
                    var gone = GoneAsync(from, either.Token);
                    await _channel.SendAsync(
                        from,
                        new Message
                        {
                            Kind = Ask,
                            Head = Encoding.ASCII.GetBytes(hash),
                            Body = new(Encoding.ASCII.GetBytes(known?.Hash ?? string.Empty)),
                        },
                        either.Token
                    );
                    if (await Task.WhenAny(request.Answer, gone).WaitAsync(either.Token) == request.Answer)
                    {
                        if (ContentOf(await request.Answer, from, hash, known) is { } content)
                        {
                            result = new(content, request);
                            return result;
                        }

                        known = null; // The known content differed after all, so fetch the whole.
                    }
                }
                catch (ChannelException exception) when (exception.Fault is ChannelFault.PeerLeft or ChannelFault.TimedOut)
                {
                    // Try again until the peer returns or the timeout expires.
                }
                finally
                {
                    _asked.TryRemove(request, out _);
                    if (result is null)
                    {
                        request.Dispose();
                    }
                }
            }
        }
        catch (Exception error) when (IsClosing(error) && !cancellationToken.IsCancellationRequested)
        {
            throw new ChannelException($"the spec channel of job '{_channel.Endpoint.Job}' was closed during a fetch from {from}", error)
            {
                Fault = ChannelFault.PeerLeft,
            };
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            throw TimedOut(from, hash, bound);
        }
    }

    private long ProgressOf(WorkerId peer) => _channel is ISlowChannel slow ? slow.ProgressOf(peer) : Traffic.Received;

    // Null for a difference that does not give the content.
    private ReadOnlySequence<byte>? ContentOf(Message answer, WorkerId from, string hash, KnownContent? known)
    {
        if (answer.Kind == Absent)
        {
            throw new ChannelException($"{from} does not have content {hash[..12]} of job '{_channel.Endpoint.Job}'")
            {
                Fault = ChannelFault.Refused,
            };
        }

        if (answer.Kind == TooLarge)
        {
            var bytes = BinaryPrimitives.ReadInt64LittleEndian(answer.Body.ToArray());
            throw new ChannelException($"{from} cannot send {bytes} bytes, because that is too large for {_channel.Endpoint.Self}")
            {
                Fault = ChannelFault.Refused,
                IsLasting = true,
            };
        }

        if (answer.Kind == Content)
        {
            return answer.Body;
        }

        var rebuilt = ContentDifference.Apply(known?.Bytes ?? default, answer.Body.ToArray());
        return rebuilt is { } content && FileBlobStore.HashOf(content) == hash ? content : null;
    }

    // A monitor's model comes over the channel of a run, which may end meanwhile. That must not look as if the caller were cancelled.
    private bool IsClosing(Exception error) =>
        error is OperationCanceledException or ObjectDisposedException && _tasks.Stopping.IsCancellationRequested;

    private ChannelException TimedOut(WorkerId from, string hash, TimeSpan bound)
    {
        var why = _failure is { } cause
            ? $"content from {from} could not be received, because the job's spec channel has failed: {cause.Message}"
            : $"{from} did not send content {hash[..Math.Min(12, hash.Length)]} within {bound.TotalSeconds:0} s. "
                + $"Check that {from} runs, and that '{_channel.Endpoint.Agent}' "
                + $"has the right to read its messages under data/{_channel.Endpoint.Job}; if not, write the access rights again";
        return new(why, _failure) { Fault = ChannelFault.TimedOut };
    }

    private async Task ThereAsync(WorkerId peer, CancellationToken cancellationToken)
    {
        while (true)
        {
            var changed = _arrivals.Next;
            if (_channel.Peers.Any(present => present.Worker == peer))
            {
                return;
            }

            await changed.WaitAsync(cancellationToken);
        }
    }

    private async Task GoneAsync(WorkerId peer, CancellationToken cancellationToken)
    {
        while (true)
        {
            var changed = _arrivals.Next;
            if (_channel.Peers.All(present => present.Worker != peer))
            {
                return;
            }

            await changed.WaitAsync(cancellationToken);
        }
    }

    private async Task PumpAsync(CancellationToken cancellationToken)
    {
        await foreach (var item in _channel.ReceiveAsync(cancellationToken))
        {
            if (item is MessageArrived arrived)
            {
                if (!Take(arrived))
                {
                    arrived.Dispose();
                }

                continue;
            }

            _arrivals.Send();
            if (item is PeerJoined peer)
            {
                _joined(peer.Peer);
            }
        }
    }

    // Returns true if a request now owns the message.
    private bool Take(MessageArrived arrived)
    {
        var head = arrived.Message.Head;
        if (arrived.Message.Kind == Note)
        {
            _onNote(arrived.Worker, head.ToArray());
            return false;
        }

        if (head.Length != HashLength)
        {
            return false;
        }

        var hash = Encoding.ASCII.GetString(head.Span);
        switch (arrived.Message.Kind)
        {
            case Ask:
                var known = arrived.Message.Body.Length == HashLength ? Encoding.ASCII.GetString(arrived.Message.Body) : null;
                _tasks.Add(token => AnswerAsync(arrived.Worker, hash, known, token));
                return false;
            case Difference or Absent:
            case TooLarge when arrived.Message.Body.Length == sizeof(long):
            case Content when FileBlobStore.HashOf(arrived.Message.Body) == hash:
                return Deliver(arrived, hash);
            default:
                return false;
        }
    }

    // One request gets the buffer, and may release it at once. So the others get their copies first.
    private bool Deliver(MessageArrived arrived, string hash)
    {
        var waiting = _asked.Keys.Where(request => request.Wants(arrived.Worker, hash)).ToList();
        foreach (var request in waiting.Skip(1))
        {
            var copy = new Message { Kind = arrived.Message.Kind, Body = new(arrived.Message.Body.ToArray()) };
            request.TryAnswer(arrived with { Message = copy, Owner = null });
        }

        return waiting is [var first, ..] && first.TryAnswer(arrived);
    }

    private async Task AnswerAsync(WorkerId to, string hash, string? known, CancellationToken cancellationToken)
    {
        await Task.Yield();
        try
        {
            // The peer may have seen this end before this end sees the peer.
            using var meeting = new Deadline(s_meetingBound, _time, cancellationToken);
            await ThereAsync(to, meeting.Token);
            await _answering.WaitAsync(cancellationToken);
            try
            {
                var difference = known is null ? null : Differences?.Invoke(hash, known);
                var head = Encoding.ASCII.GetBytes(hash);
                var answer =
                    difference is not null
                        ? new Message
                        {
                            Kind = Difference,
                            Head = head,
                            Body = new ReadOnlySequence<byte>(difference),
                        }
                    : await _find(hash, cancellationToken) is { } content
                        ? new Message
                        {
                            Kind = Content,
                            Head = head,
                            Body = content,
                        }
                    : new Message { Kind = Absent, Head = head };
                await SendAnswerAsync(to, answer, cancellationToken);
            }
            finally
            {
                _answering.Release();
            }
        }
        catch (Exception exception) when (exception is ChannelException or OperationCanceledException or StateException)
        {
            // A peer that still wants the content asks again.
        }
    }

    // The peer's channel refuses a large message by itself, so the peer's fetch would only time out and begin again.
    private async Task SendAnswerAsync(WorkerId to, Message answer, CancellationToken cancellationToken)
    {
        try
        {
            await _channel.SendAsync(to, answer, cancellationToken);
        }
        catch (ChannelException error) when (error.IsLasting)
        {
            var length = new byte[sizeof(long)];
            BinaryPrimitives.WriteInt64LittleEndian(length, answer.Body.Length);
            await _channel.SendAsync(to, answer with { Kind = TooLarge, Body = new(length) }, cancellationToken);
        }
    }
}
