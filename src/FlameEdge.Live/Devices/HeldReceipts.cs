using FlameEdge.Channels;

namespace FlameEdge.Live.Devices;

/// <summary>Holds a reading's acknowledgement back until its alarm is stored. Not thread-safe.</summary>
/// <remarks>
/// With the alarm, the marks of all packets that the broker may send again are stored. After a kill, these raise no second alarm.
/// </remarks>
internal sealed class HeldReceipts
{
    // More than a broker sends without an acknowledgement.
    private const int MaxUnconfirmed = 4096;

    private readonly Queue<Receipt> _unconfirmed = new();
    private readonly Queue<(long Changes, Receipt Receipt)> _held = new();
    private HashSet<ulong> _restored = [];
    private long _changes;
    private long _taken;
    private long _stored;
    private bool _hasMarksOnDisk;

    // The marks on disk are needed until the broker has this receipt.
    private Receipt? _lastMarked;

    /// <summary>Restores the marks of an earlier run.</summary>
    public void Restore(ulong[]? marks)
    {
        _restored = [.. marks ?? []];
        _hasMarksOnDisk = marks is not null;
    }

    /// <summary>True if an earlier run has read this packet, and stored its alarm.</summary>
    public bool IsKnown(Receipt receipt)
    {
        if (!receipt.IsRedelivered)
        {
            _restored.Clear();
        }

        var isKnown = _restored.Remove(receipt.Mark);
        _lastMarked = isKnown ? receipt : _lastMarked;
        return isKnown;
    }

    /// <summary>Records that a reading has begun or ended a fault.</summary>
    public void NoteChange() => _changes++;

    /// <summary>Takes the receipt of a message that was read.</summary>
    public void Add(Receipt receipt)
    {
        _unconfirmed.Enqueue(receipt);
        ForgetConfirmed();
        if (_changes > _stored)
        {
            receipt.Hold();
            _held.Enqueue((_changes, receipt));
        }
    }

    /// <summary>What a turn must store for the readings so far; null for nothing.</summary>
    public ReceiptStep? Take(bool isEnding)
    {
        ForgetConfirmed();
        var isChanged = _changes > _taken || isEnding;
        if (!isChanged && !(_hasMarksOnDisk && _restored.Count == 0 && _lastMarked?.IsConfirmed != false))
        {
            return null;
        }

        ulong[] marks = isChanged ? [.. _restored, .. _unconfirmed.Select(static receipt => receipt.Mark)] : [];
        var step = new ReceiptStep(_changes, marks.Length > 0 || _hasMarksOnDisk ? marks : null);
        _taken = _changes;
        _hasMarksOnDisk = marks.Length > 0;
        _lastMarked = _unconfirmed.LastOrDefault();
        return step;
    }

    /// <summary>Releases the receipts whose changes a turn has stored, and returns them.</summary>
    public List<Receipt> Release(ReceiptStep step)
    {
        _stored = Math.Max(_stored, step.Changes);
        List<Receipt> released = [];
        while (_held.TryPeek(out var oldest) && oldest.Changes <= _stored)
        {
            _held.Dequeue().Receipt.Release();
            released.Add(oldest.Receipt);
        }

        return released;
    }

    private void ForgetConfirmed()
    {
        while (_unconfirmed.TryPeek(out var oldest) && (oldest.IsConfirmed || _unconfirmed.Count > MaxUnconfirmed))
        {
            _unconfirmed.Dequeue();
        }
    }
}

/// <summary>The part of a turn that acknowledgements wait for.</summary>
/// <param name="Changes">The count of faults that readings have begun or ended so far.</param>
/// <param name="Marks">The marks to store; empty to delete them, and null to change nothing.</param>
internal sealed record ReceiptStep(long Changes, ulong[]? Marks);
