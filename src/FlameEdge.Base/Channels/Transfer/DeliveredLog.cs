namespace FlameEdge.Channels.Transfer;

/// <summary>Records which messages of one sender the role has received, so that no message is delivered twice.</summary>
/// <remarks>
/// Entries below the sender's floor are removed. If the floor does not advance (a broadcast that a receiver never finished), the log is cut
/// at <see cref="Capacity"/>. Older messages then count as settled: they may time out but are never delivered twice.
/// </remarks>
internal sealed class DeliveredLog
{
    /// <summary>The maximum number of entries.</summary>
    public const int Capacity = 64 * 1024;

    private readonly SortedSet<ulong> _delivered = [];
    private long _incarnation = -1;
    private ulong _floor;

    /// <summary>The highest id of a delivered broadcast; 0 for none.</summary>
    public ulong NewestBroadcast { get; private set; }

    /// <summary>The bytes of the sender's large messages that have arrived, over all its runs.</summary>
    public long Bytes { get; set; }

    /// <summary>Resets the log for a new run of the sender, and removes the entries that the sender will not repeat.</summary>
    public void Follow(long senderIncarnation, ulong senderFloor)
    {
        if (_incarnation != senderIncarnation)
        {
            _incarnation = senderIncarnation;
            _floor = 0;
            NewestBroadcast = 0;
            _delivered.Clear();
        }

        Raise(senderFloor);
    }

    /// <summary>Whether this message is settled: delivered, or given up by its sender long ago.</summary>
    public bool IsSettled(ulong messageId) => messageId < _floor;

    /// <summary>Whether this message was delivered.</summary>
    public bool Has(ulong messageId) => _delivered.Contains(messageId);

    /// <summary>Notes a delivery.</summary>
    public void Add(ulong messageId, bool isBroadcast = false)
    {
        NewestBroadcast = Math.Max(NewestBroadcast, isBroadcast ? messageId : 0);
        _delivered.Add(messageId);
        if (_delivered.Count > Capacity)
        {
            Raise(_delivered.ElementAt(Capacity / 2));
        }
    }

    private void Raise(ulong to)
    {
        if (to <= _floor)
        {
            return;
        }

        _floor = to;
        while (_delivered.Count > 0 && _delivered.Min < _floor)
        {
            _delivered.Remove(_delivered.Min);
        }
    }
}
