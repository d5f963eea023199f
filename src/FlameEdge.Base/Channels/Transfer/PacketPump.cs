using System.Threading.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Channels.Transfer;

/// <summary>Moves packets to the port: answers and small messages at once, bulk as its concurrency allows.</summary>
internal sealed class PacketPump : IAsyncDisposable
{
    // Everything queued here is repeated by its protocol until it is answered, so a full queue may lose the oldest.
    private const int QueueCapacity = 4096;
    private const int SmallConcurrency = 4;

    private readonly IPacketPort _port;
    private readonly Lock _gate;
    private readonly Func<Outbound?> _takeBulk;
    private readonly Action<Outbound, long> _count;
    private readonly Channel<Outbound> _small = Bounded();
    private readonly Channel<Outbound> _bulk = Bounded();
    private readonly Signal _bulkReady = new();
    private readonly Action<Exception> _onFailure;
    private readonly TaskGroup _loops;
    private Type? _lastFailure;
    private Task _awaitedBulk = Task.CompletedTask;
    private int _busyLoops;

    /// <param name="port">Sends the packets.</param>
    /// <param name="gate">The exchange's lock; guards <paramref name="takeBulk"/> and <see cref="Outbound.Sent"/>.</param>
    /// <param name="takeBulk">Gives the next chunk that may go, or null.</param>
    /// <param name="bulkConcurrency">Chunks under way at once.</param>
    /// <param name="count">Receives every packet that is sent, with its size in bytes.</param>
    /// <param name="onFailure">Gets an unexpected error, but not the same kind twice in a row.</param>
    public PacketPump(
        IPacketPort port,
        Lock gate,
        Func<Outbound?> takeBulk,
        int bulkConcurrency,
        Action<Outbound, long> count,
        Action<Exception> onFailure
    )
    {
        _port = port;
        _gate = gate;
        _takeBulk = takeBulk;
        _count = count;
        _onFailure = onFailure;
        _loops = new TaskGroup(onFailure);
        for (var loop = 0; loop < SmallConcurrency + bulkConcurrency; loop++)
        {
            _loops.Add(loop < SmallConcurrency ? PumpSmallAsync : PumpBulkAsync);
        }
    }

    /// <summary>True if every packet that may go has gone. A simulated network advances its clock only then.</summary>
    public bool IsIdle
    {
        get
        {
            lock (_gate)
            {
                return _small.Reader.Count == 0 && Volatile.Read(ref _busyLoops) == 0 && !_awaitedBulk.IsCompleted;
            }
        }
    }

    /// <summary>Queues a packet; never waits.</summary>
    public void Post(Outbound packet)
    {
        (packet.IsBulk ? _bulk : _small).Writer.TryWrite(packet);
        if (packet.IsBulk)
        {
            Wake();
        }
    }

    /// <summary>Signals that chunks may be ready. Called under the lock.</summary>
    public void Wake() => _bulkReady.Send();

    public ValueTask DisposeAsync()
    {
        _small.Writer.TryComplete();
        return _loops.DisposeAsync();
    }

    // Packets are posted under the exchange's lock, so a dropped one can be reported as sent and lost.
    private static Channel<Outbound> Bounded() => Queues.DropOldest<Outbound>(QueueCapacity, static dropped =>
        {
            Queues.CountDrop("packets");
            dropped.Sent?.Invoke();
        });

    private async Task PumpSmallAsync(CancellationToken stopping)
    {
        while (await _small.Reader.WaitToReadAsync(stopping))
        {
            Interlocked.Increment(ref _busyLoops);
            while (_small.Reader.TryRead(out var packet))
            {
                await SendAsync(packet, stopping);
            }

            Interlocked.Decrement(ref _busyLoops);
        }
    }

    private async Task PumpBulkAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            Interlocked.Increment(ref _busyLoops);
            Task ready;
            while (NextBulk(out ready) is { } packet && !stopping.IsCancellationRequested)
            {
                await SendAsync(packet, stopping);
            }

            Interlocked.Decrement(ref _busyLoops);
            await ready.WaitAsync(stopping);
        }
    }

    private Outbound? NextBulk(out Task ready)
    {
        lock (_gate)
        {
            ready = _bulkReady.Next;
            _awaitedBulk = ready;
            return _bulk.Reader.TryRead(out var queued) ? queued : _takeBulk();
        }
    }

    // This method catches its own errors, because adding a task to the group for each packet would allocate memory.
    private async Task SendAsync(Outbound packet, CancellationToken stopping)
    {
        try
        {
            // The checksum is calculated here, outside the lock. Bytes are counted before sending, because the receiver may have the packet
            // before the broker confirms it.
            var bytes = packet.Header.ToPacket(packet.Payload);
            _count(packet, bytes.Length);
            await (
                packet.IsShared
                    ? _port.ShareAsync(bytes, packet.IsBulk, stopping)
                    : _port.SendAsync(packet.To, bytes, packet.IsBulk, stopping)
            );
        }
        catch (Exception error) when (error is not OperationCanceledException || !stopping.IsCancellationRequested)
        {
            // The protocol repeats the lost packet. Report an error only if its type changes, or a lasting error would fill the log.
            if (Interlocked.Exchange(ref _lastFailure, error.GetType()) != error.GetType())
            {
                _onFailure(error);
            }
        }
        finally
        {
            if (packet.Sent is not null)
            {
                lock (_gate)
                {
                    packet.Sent();
                }
            }
        }
    }
}
