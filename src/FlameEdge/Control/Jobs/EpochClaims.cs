using FlameEdge.Channels;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs;

/// <summary>The epoch of a controller: which one it claims, and whether another controller has a higher one.</summary>
internal sealed class EpochClaims
{
    // Epochs count the starts of controllers. An agent that says a much higher one is wrong or lies, and must not use them up.
    private const long LargestStep = 1_000_000;

    // Each claim sends every task again, so an agent must not be able to ask for one after the other.
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(10);
    private long _remembered;
    private BulletinTopic? _rumour;
    private TimeSpan? _checkedAt;

    /// <summary>The epoch it writes with; 0 before it has claimed one.</summary>
    public long Epoch { get; private set; }

    /// <summary>The highest epoch read or remembered.</summary>
    public long Highest { get; private set; }

    /// <summary>The highest epoch in a controller's own notice, which no agent can raise.</summary>
    public long Proven { get; private set; }

    /// <summary>Why it must stop: another controller is in charge; null while none is.</summary>
    public string? Superseded { get; private set; }

    /// <summary>Takes up what was stored. Version 6f28c15 took any number from a notice, so one that cannot be counts as 0.</summary>
    public void Load(long stored)
    {
        _remembered = stored is >= 0 and <= NoticeValues.Largest ? stored : 0;
        Highest = Math.Max(Highest, _remembered);
    }

    /// <summary>Claims the next epoch.</summary>
    public void Claim() =>
        Epoch = Highest = _remembered = Math.Min(Math.Min(Highest, _remembered + LargestStep), NoticeValues.Largest - 1) + 1;

    /// <summary>A controller claims an epoch, or has given work with it.</summary>
    public void See(long epoch, string by)
    {
        Highest = Math.Max(Highest, epoch);
        Proven = Math.Max(Proven, epoch);
        if (Epoch > 0 && epoch > Epoch)
        {
            Superseded ??= $"{by} has taken over with epoch {epoch}, this controller has {Epoch}; it stops without changing anything";
        }
    }

    /// <summary>Another run claims the same epoch and has the greater name.</summary>
    public void Yield(string to) =>
        Superseded ??= $"{to} took epoch {Epoch} at the same time, and its name comes later in the alphabet; this controller stops";

    /// <summary>Another sender names an epoch. That ends nobody: a higher one is looked up at <paramref name="source"/>, where only controllers write.</summary>
    public void Hear(long epoch, BulletinTopic source)
    {
        Highest = Math.Max(Highest, epoch);
        if (Epoch > 0 && epoch > Epoch)
        {
            _rumour ??= source;
        }
    }

    /// <summary>Where a higher epoch is to be looked up; null for nothing to do now.</summary>
    public BulletinTopic? TakeRumour(TimeSpan now)
    {
        if (_rumour is not { } source || now - _checkedAt < s_pause)
        {
            _rumour = null;
            return null;
        }

        _rumour = null;
        _checkedAt = now;
        return source;
    }
}
