using System.Threading.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Channels.Transfer;

/// <summary>Moves packets to the port: answers and small messages at once, bulk as its concurrency allows.</summary>
internal sealed class PacketPump : IAsyncDisposable
{
    // Everything queued here is repeated by its protocol until it is answered, so a full queue may lose the oldest.
    private const int QueueCapacity = 4096;
    private const int SmallConcurrency = 4;

    private readonly IPacketPort port;
    private readonly Lock gate;
    private readonly Func<Outbound?> takeBulk;
    private readonly Action<long> count;
    private readonly Channel<Outbound> small = Bounded();
    private readonly Channel<Outbound> bulk = Bounded();
    private readonly Signal bulkReady = new();
    private readonly Action<Exception> onFailure;
    private readonly TaskGroup loops;
    private Type? lastFailure;

    /// <param name="port">Where packets go.</param>
    /// <param name="gate">The exchange's lock; guards <paramref name="takeBulk"/> and <see cref="Outbound.Sent"/>.</param>
    /// <param name="takeBulk">Gives the next chunk that may go, or null.</param>
    /// <param name="bulkConcurrency">Chunks under way at once.</param>
    /// <param name="count">Told the bytes of every packet that goes.</param>
    /// <param name="onFailure">Gets an unexpected error, but not the same kind twice in a row.</param>
    public PacketPump(
        IPacketPort port, Lock gate, Func<Outbound?> takeBulk, int bulkConcurrency, Action<long> count, Action<Exception> onFailure)
    {
        this.port = port;
        this.gate = gate;
        this.takeBulk = takeBulk;
        this.count = count;
        this.onFailure = onFailure;
        loops = new TaskGroup(onFailure);
        for (var loop = 0; loop < SmallConcurrency + bulkConcurrency; loop++)
        {
            loops.Add(loop < SmallConcurrency ? PumpSmallAsync : PumpBulkAsync);
        }
    }

    /// <summary>Queues a packet; never waits.</summary>
    public void Post(Outbound packet)
    {
        (packet.IsBulk ? bulk : small).Writer.TryWrite(packet);
        if (packet.IsBulk)
        {
            Wake();
        }
    }

    /// <summary>There may be chunks to take. Called under the lock.</summary>
    public void Wake() => bulkReady.Send();

    public ValueTask DisposeAsync()
    {
        small.Writer.TryComplete();
        return loops.DisposeAsync();
    }

    private static Channel<Outbound> Bounded() => Queues.DropOldest<Outbound>(QueueCapacity, "packets");

    private async Task PumpSmallAsync(CancellationToken stopping)
    {
        await foreach (var packet in small.Reader.ReadAllAsync(stopping))
        {
            await SendAsync(packet, stopping);
        }
    }

    private async Task PumpBulkAsync(CancellationToken stopping)
    {
        while (!stopping.IsCancellationRequested)
        {
            Outbound? packet;
            Task ready;
            lock (gate)
            {
                ready = bulkReady.Next;
                packet = bulk.Reader.TryRead(out var queued) ? queued : takeBulk();
            }

            await (packet is null ? ready.WaitAsync(stopping) : SendAsync(packet, stopping));
        }
    }

    // It catches its own errors, because a task of the group for each packet would allocate.
    private async Task SendAsync(Outbound packet, CancellationToken stopping)
    {
        try
        {
            // The checksum is made here, where nobody waits for the lock. Counted as it goes: the receiver may have it before the broker's confirmation is here.
            var bytes = packet.Header.ToPacket(packet.Payload);
            count(bytes.Length);
            await port.SendAsync(packet.To, bytes, packet.IsBulk, stopping);
        }
        catch (Exception error) when (!stopping.IsCancellationRequested)
        {
            // The packet is lost and the protocol repeats it, so a lasting error would fill the log.
            if (Interlocked.Exchange(ref lastFailure, error.GetType()) != error.GetType())
            {
                onFailure(error);
            }
        }
        finally
        {
            if (packet.Sent is not null)
            {
                lock (gate)
                {
                    packet.Sent();
                }
            }
        }
    }
}
