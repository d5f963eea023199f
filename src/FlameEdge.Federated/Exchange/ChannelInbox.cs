using System.Runtime.ExceptionServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Exchange;

/// <summary>A role's only reader of a channel. It returns events in order, with a timeout, and tracks which peers are online.</summary>
internal sealed class ChannelInbox : IAsyncDisposable
{
    // Events carry buffers: a slow role must slow its channel, not fill memory.
    private const int Capacity = 64;
    private readonly Channel<ChannelEvent> _queue = Channel.CreateBounded<ChannelEvent>(
        new BoundedChannelOptions(Capacity) { SingleReader = true, SingleWriter = true }
    );
    private readonly Lock _gate = new();
    private readonly Dictionary<WorkerId, Peer> _present = [];
    private readonly HashSet<WorkerId> _refusing = [];

    // Replaced and never changed, because repeated sends read it on other threads.
    private Dictionary<WorkerId, Peer>? _copy;
    private readonly Signal _arrived = new();
    private readonly TimeProvider _time;
    private readonly HeldScores? _scores;
    private readonly TrafficLedger? _traffic;
    private readonly TaskGroup _pump;

    /// <param name="scores">Receives scores in any step of the role; null if none are sent.</param>
    /// <param name="traffic">Receives traffic reports in any step of the role; null if none are sent.</param>
    public ChannelInbox(IChannel channel, TimeProvider time, HeldScores? scores = null, TrafficLedger? traffic = null)
    {
        Source = channel;
        _time = time;
        _scores = scores;
        _traffic = traffic;
        _pump = new TaskGroup(Close);
        _pump.AddOnPool(PumpAsync);
    }

    public IChannel Source { get; }

    /// <summary>A snapshot of the peers that were online at the last event read. It does not change afterwards.</summary>
    public IReadOnlyDictionary<WorkerId, Peer> Present
    {
        get
        {
            lock (_gate)
            {
                return _copy ??= new(_present);
            }
        }
    }

    /// <summary>True if <see cref="NextAsync"/> would not wait: an event is queued, or the channel has ended.</summary>
    public bool HasNext => _queue.Reader.Count > 0 || _queue.Reader.Completion.IsCompleted;

    /// <summary>
    /// Completes at the latest when <see cref="HasNext"/> becomes true. A role uses it to wait for this channel and other events together.
    /// </summary>
    public Task Arrival
    {
        get
        {
            var next = _arrived.Next;
            return HasNext ? Task.CompletedTask : next;
        }
    }

    /// <summary>
    /// The next event, or null if <paramref name="wait"/> is over first. With a null wait, only the token ends the waiting.
    /// </summary>
    public async Task<ChannelEvent?> NextAsync(TimeSpan? wait, CancellationToken cancellationToken)
    {
        if (!_queue.Reader.TryRead(out var item))
        {
            if (wait <= TimeSpan.Zero)
            {
                return null;
            }

            using var deadline = new Deadline(wait?.Bounded() ?? Timeout.InfiniteTimeSpan, _time, cancellationToken);
            try
            {
                item = await _queue.Reader.ReadAsync(deadline.Token);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                return null;
            }
            catch (ChannelClosedException closed) when (closed.InnerException is JobFailedException failure)
            {
                ExceptionDispatchInfo.Throw(failure);
                throw;
            }
            catch (ChannelClosedException closed) when (closed.InnerException is { } cause)
            {
                throw new Diagnostics.ChannelException(
                    $"channel '{Source.Endpoint.Channel}' of {Source.Endpoint.Self} ended: {cause.Message}",
                    cause
                );
            }
        }

        Note(item);
        return item;
    }

    /// <summary>Waits until at least one peer is online.</summary>
    /// <exception cref="Diagnostics.JobFailedException">No peer joined within <paramref name="patience"/>.</exception>
    public async Task WaitForAnyAsync(TimeSpan patience, CancellationToken cancellationToken)
    {
        var start = _time.GetTimestamp();
        while (_present.Count == 0)
        {
            var left = patience - _time.GetElapsedTime(start);
            if (left <= TimeSpan.Zero)
            {
                throw new Diagnostics.JobFailedException(
                    $"no worker joined {Source.Endpoint.Self} within {patience.TotalSeconds:0} s. Start its workers, or raise rounds.patience."
                )
                {
                    IsTimeout = true,
                };
            }

            (await NextAsync(left, cancellationToken) as IDisposable)?.Dispose();
        }
    }

    /// <summary>Ends the role with a lasting refusal of its message: the next wait for an event fails. Call it on any thread.</summary>
    public void Fail(ChannelException refusal) => Close(new JobFailedException(refusal.Message));

    /// <summary>Like <see cref="Fail"/>, but only when more than <paramref name="spare"/> peers have refused.</summary>
    /// <param name="spare">The number of workers that a round can do without.</param>
    public void NoteRefusal(WorkerId worker, ChannelException refusal, int spare)
    {
        lock (_gate)
        {
            _refusing.Add(worker);
            if (_refusing.Count <= spare)
            {
                return;
            }
        }

        Fail(refusal);
    }

    public async ValueTask DisposeAsync()
    {
        await _pump.DisposeAsync();
        _queue.Writer.TryComplete();
        while (_queue.Reader.TryRead(out var item))
        {
            (item as IDisposable)?.Dispose();
        }
    }

    private void Note(ChannelEvent item)
    {
        lock (_gate)
        {
            switch (item)
            {
                case PeerJoined joined:
                    _present[joined.Worker] = joined.Peer;
                    _copy = null;
                    break;
                case PeerLeft left:
                    _present.Remove(left.Worker);
                    _refusing.Remove(left.Worker);
                    _copy = null;
                    break;
            }
        }
    }

    private async Task PumpAsync(CancellationToken stopping)
    {
        await foreach (var item in Source.ReceiveAsync(stopping))
        {
            if (item is not MessageArrived message || (_scores?.Take(message) != true && _traffic?.Accept(message) != true))
            {
                await _queue.Writer.WriteAsync(item, stopping);
                _arrived.Send();
            }
        }

        Close(new InvalidOperationException("it was closed"));
    }

    // The reader gets the cause after the queued events.
    private void Close(Exception cause)
    {
        _queue.Writer.TryComplete(cause);
        _arrived.Send();
    }
}
