using System.Runtime.CompilerServices;
using System.Threading.Channels;

namespace FlameEdge.Channels;

/// <summary>The queue of channel events that a role has not read yet.</summary>
/// <remarks>
/// Each message needs a slot, so a role that stops reading blocks its senders and memory stays limited. Arrivals and departures need no
/// slot, because a role that missed one would wait for a peer that has gone.
/// </remarks>
internal sealed class Mailbox(int capacity, Action<long>? taken = null) : IDisposable
{
    private readonly Channel<Entry> _entries = Channel.CreateUnbounded<Entry>();
    private readonly SemaphoreSlim _slots = new(capacity, capacity);

    /// <summary>True if the role has read all events.</summary>
    public bool IsEmpty => _entries.Reader.Count == 0;

    /// <summary>Takes a slot for one message if there is one.</summary>
    public bool TryReserve() => _slots.Wait(0);

    /// <summary>Waits for a slot.</summary>
    public Task ReserveAsync(CancellationToken cancellationToken) => _slots.WaitAsync(cancellationToken);

    /// <summary>Delivers a message into a reserved slot.</summary>
    public void Deliver(MessageArrived message) => Put(new Entry(message, HoldsSlot: true, Bytes: 0));

    /// <summary>
    /// Delivers a message without a slot. The caller limits the <paramref name="bytes"/> and gets a callback when the role has taken the
    /// message.
    /// </summary>
    public void Deliver(MessageArrived message, long bytes) => Put(new Entry(message, HoldsSlot: false, bytes));

    /// <summary>Delivers an arrival or a departure.</summary>
    public void Announce(ChannelEvent presence) => Put(new Entry(presence, HoldsSlot: false, Bytes: 0));

    /// <summary>Returns the events in order of arrival, until the mailbox is disposed.</summary>
    public async IAsyncEnumerable<ChannelEvent> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var entry in _entries.Reader.ReadAllAsync(cancellationToken))
        {
            Release(entry);
            yield return entry.Event;
        }
    }

    /// <summary>Ends the stream and releases the buffers of unread messages.</summary>
    public void Dispose()
    {
        _entries.Writer.TryComplete();
        while (_entries.Reader.TryRead(out var entry))
        {
            Release(entry);
            (entry.Event as IDisposable)?.Dispose();
        }
    }

    private void Put(Entry entry)
    {
        if (!_entries.Writer.TryWrite(entry))
        {
            (entry.Event as IDisposable)?.Dispose();
        }
    }

    private void Release(Entry entry)
    {
        if (entry.HoldsSlot)
        {
            _slots.Release();
        }

        if (entry.Bytes > 0)
        {
            taken?.Invoke(entry.Bytes);
        }
    }

    private readonly record struct Entry(ChannelEvent Event, bool HoldsSlot, long Bytes);
}
