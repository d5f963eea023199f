using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>A model that goes from member to member, as its leader sees it. The leader sends no second copy while it advances.</summary>
/// <param name="first">The member that gets it from the leader.</param>
/// <param name="firstHop">Completes when the leader has stopped sending it.</param>
/// <param name="time">The clock.</param>
internal sealed class RingPass(WorkerId first, Task firstHop, TimeProvider time)
{
    private readonly long _began = time.GetTimestamp();
    private long _advancedAt = time.GetTimestamp();
    private TimeSpan? _hopTime;
    private int _holders = 1;
    private bool _isBroken;

    /// <summary>Records that a member has left or restarted, so the model may not get past it.</summary>
    public void Break() => _isBroken = true;

    /// <summary>Records how many members have the model, with the leader.</summary>
    public void Note(int holders)
    {
        if (holders > _holders || (_hopTime is null && firstHop.IsCompleted))
        {
            _hopTime ??= time.GetElapsedTime(_began);
            _holders = Math.Max(_holders, holders);
            _advancedAt = time.GetTimestamp();
        }
    }

    /// <summary>True if the model is probably still on its way to a member.</summary>
    public bool MayReach(WorkerId member, TimeSpan deadline)
    {
        if (member == first && !firstHop.IsCompleted)
        {
            return true;
        }

        var pause = time.GetElapsedTime(_advancedAt);
        return !_isBroken && pause < deadline / 4 && (_hopTime is not { } hop || pause < RingReports.Repeat + (2 * hop));
    }
}
