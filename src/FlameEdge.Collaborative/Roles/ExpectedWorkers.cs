using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Tracks which planned workers are present, which have finished their streams, and whether any are left to wait for.</summary>
internal sealed class ExpectedWorkers(Func<IEnumerable<WorkerId>> planned, TimeProvider time, TimeSpan patience)
{
    private readonly HashSet<WorkerId> _here = [];
    private readonly HashSet<WorkerId> _done = [];
    private readonly Dictionary<WorkerId, long> _absent = [];
    private readonly long _start = time.GetTimestamp();

    /// <summary>Extra time for a worker that has never been present.</summary>
    public TimeSpan TimeToStart { get; init; }

    /// <summary>True while a worker is present.</summary>
    public bool IsHere(WorkerId worker) => _here.Contains(worker);

    /// <summary>True while all planned workers are present.</summary>
    public bool IsComplete => planned().All(_here.Contains);

    /// <summary>True if every planned worker has finished, or has been absent for longer than the patience.</summary>
    public bool IsOver => planned().All(worker => _done.Contains(worker) || IsLost(worker));

    /// <summary>The planned workers that are present or may still come.</summary>
    public IEnumerable<WorkerId> Expected => planned().Where(worker => !IsLost(worker));

    /// <summary>True if a worker has reported the end of its stream.</summary>
    public bool IsDone(WorkerId worker) => _done.Contains(worker);

    /// <summary>The planned workers that have not reported the end of their stream.</summary>
    public IEnumerable<WorkerId> Unfinished => planned().Where(worker => !_done.Contains(worker));

    /// <summary>The workers that will learn further batches: they have not finished, and are present or may still start.</summary>
    public IEnumerable<WorkerId> Learning =>
        Unfinished.Where(worker => _here.Contains(worker) || (!_absent.ContainsKey(worker) && time.GetElapsedTime(_start) < patience));

    /// <summary>Records that a worker has finished its stream.</summary>
    public void Done(WorkerId worker) => _done.Add(worker);

    /// <summary>Records an arrival or a departure.</summary>
    public void Note(ChannelEvent item)
    {
        if (item is PeerJoined)
        {
            _here.Add(item.Worker);
            _absent.Remove(item.Worker);
        }
        else if (item is PeerLeft)
        {
            _here.Remove(item.Worker);
            foreach (var gone in _absent.Keys.Except(planned()).ToList())
            {
                _absent.Remove(gone);
                _done.Remove(gone);
            }

            _absent[item.Worker] = time.GetTimestamp();
        }
    }

    private bool IsLost(WorkerId worker) => !_here.Contains(worker) && AwayFor(worker) > patience;

    private TimeSpan AwayFor(WorkerId worker) =>
        _absent.TryGetValue(worker, out var since) ? time.GetElapsedTime(since) : time.GetElapsedTime(_start) - TimeToStart;
}
