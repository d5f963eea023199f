using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>The chunks of a message that are not sent again when a receiver reports them lost. Not thread-safe.</summary>
/// <remarks>
/// On a slow link, a receiver can report a chunk as lost while it is still in transit. So a chunk that was slow to leave counts as in
/// transit for the same time again. If it is really lost, the receiver repeats its report.
/// </remarks>
/// <param name="stallAfter">The time after which receivers report a chunk as lost.</param>
/// <param name="time">Measures how long a chunk takes to leave.</param>
internal sealed class ChunksOnTheWay(TimeSpan stallAfter, TimeProvider time)
{
    private readonly List<(int Index, WorkerId? To, long Since)> _leaving = [];
    private readonly List<(int Index, WorkerId? To, long Since, TimeSpan Took)> _slow = [];

    /// <summary>Records that a chunk is being sent to one worker or, if the worker is null, to all.</summary>
    public void Add(int index, WorkerId? to) => _leaving.Add((index, to, time.GetTimestamp()));

    /// <summary>Records that a chunk has left this process.</summary>
    public void Sent(int index, WorkerId? to)
    {
        var at = _leaving.FindIndex(chunk => chunk.Index == index && chunk.To == to);
        if (at < 0)
        {
            return;
        }

        var took = time.GetElapsedTime(_leaving[at].Since);
        _leaving.RemoveAt(at);
        ForgetOld();
        if (took >= stallAfter)
        {
            _slow.Add((index, to, time.GetTimestamp(), took));
        }
    }

    /// <summary>True if the chunk may have reached the worker after the worker reported it lost.</summary>
    /// <param name="hearsAll">False if chunks for all do not reach the worker.</param>
    public bool Has(int index, WorkerId worker, bool hearsAll)
    {
        ForgetOld();
        return _leaving.Exists(chunk => chunk.Index == index && Reaches(chunk.To))
            || _slow.Exists(chunk => chunk.Index == index && Reaches(chunk.To));

        bool Reaches(WorkerId? to) => to is null ? hearsAll : to == worker;
    }

    /// <summary>True if a chunk for the worker, or for all, has not left this process.</summary>
    public bool IsLeaving(WorkerId worker) => _leaving.Exists(chunk => chunk.To is null || chunk.To == worker);

    /// <summary>Forgets the chunks that have left.</summary>
    public void ForgetSent() => _slow.Clear();

    private void ForgetOld() => _slow.RemoveAll(chunk => time.GetElapsedTime(chunk.Since) >= chunk.Took);
}
