using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Keeping;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Controlling;

/// <summary>The epoch of a controller: which one it claims, and whether another controller has a higher one.</summary>
internal sealed class EpochClaims
{
    // Epochs count the starts of controllers. An agent that reports a much higher one is faulty or hostile, and must not use them up.
    private const long LargestStep = 1_000_000;

    // Each claim resends every task, so an agent must not be able to cause claims in quick succession.
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(10);
    private const int MaxRanges = 32;

    private BulletinTopic? _sourceToCheck;
    private TimeSpan? _checkedAt;

    /// <summary>The epoch in the controller's messages; 0 before it has claimed one.</summary>
    public long Epoch { get; private set; }

    /// <summary>The epoch with which the state was last written.</summary>
    public long Stored { get; private set; }

    /// <summary>The highest epoch that was received or stored.</summary>
    public long Highest { get; private set; }

    /// <summary>The highest epoch in a controller's own message, which no agent can raise.</summary>
    public long Proven { get; private set; }

    /// <inheritdoc cref="ControllerMemory.OtherEpochs"/>
    public List<EpochRange> Others { get; set; } = [];

    /// <summary>Why this controller must stop; null unless another controller is in charge.</summary>
    public string? Superseded { get; private set; }

    /// <summary>
    /// Restores the stored epoch. Version 6f28c15 accepted any number from a message, so a value out of range counts as 0.
    /// </summary>
    public void Load(long stored)
    {
        Stored = stored is >= 0 and <= NoticeValues.Largest ? stored : 0;
        Highest = Math.Max(Highest, Stored);
    }

    /// <summary>Claims the next epoch.</summary>
    public void Claim()
    {
        var next = Stored + 1;
        Epoch = Highest = Stored = Math.Min(Math.Min(Highest, Stored + LargestStep), NoticeValues.Largest - 1) + 1;
        NoteOthers(next, Epoch - 1);
    }

    /// <summary>True if this controller's state has a record of what agents did in that epoch.</summary>
    public bool Knows(long epoch) => epoch <= Epoch && !Others.Exists(range => epoch >= range.First && epoch <= range.Last);

    /// <summary>Records that another controller has used the present epoch. Agents refuse tasks until a new one is claimed.</summary>
    public void NoteShared(BulletinTopic source)
    {
        if (Knows(Epoch))
        {
            NoteOthers(Epoch, Epoch);
        }

        _sourceToCheck ??= source;
    }

    /// <summary>Records an epoch that a controller has claimed or used in a task.</summary>
    public void See(long epoch, string by)
    {
        Highest = Math.Max(Highest, epoch);
        Proven = Math.Max(Proven, epoch);
        if (Epoch > 0 && epoch > Epoch)
        {
            Superseded ??= $"{by} has taken over with epoch {epoch}, this controller has {Epoch}; it stops without changing anything";
        }
    }

    /// <summary>Gives way to another run that claims the same epoch and whose name sorts later.</summary>
    public void Yield(string to) =>
        Superseded ??= $"{to} took epoch {Epoch} at the same time, and its name comes later in the alphabet; this controller stops";

    /// <summary>
    /// Records an epoch from another sender. This does not stop the controller. A higher epoch is checked at <paramref name="source"/>,
    /// which only controllers can write.
    /// </summary>
    public void NoteReported(long epoch, BulletinTopic source)
    {
        Highest = Math.Max(Highest, epoch);
        if (Epoch > 0 && epoch > Epoch)
        {
            _sourceToCheck ??= source;
        }
    }

    /// <summary>The topic at which to check a higher epoch; null if no check is due.</summary>
    public BulletinTopic? TakeSourceToCheck(TimeSpan now)
    {
        if (_sourceToCheck is not { } source || now - _checkedAt < s_pause)
        {
            _sourceToCheck = null;
            return null;
        }

        _sourceToCheck = null;
        _checkedAt = now;
        return source;
    }

    private void NoteOthers(long first, long last) =>
        Others = first > last ? Others : [.. Others.TakeLast(MaxRanges - 1), new(first, last)];
}
