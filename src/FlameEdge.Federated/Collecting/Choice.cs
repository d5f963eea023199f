using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>The workers chosen for one round, and the time at which each was sent the model.</summary>
internal sealed class Choice(IReadOnlyList<WorkerId> chosen, int goal, TimeProvider time)
{
    private readonly HashSet<WorkerId> _members = [.. chosen];
    private readonly Dictionary<WorkerId, long> _sent = [];
    private readonly long _start = time.GetTimestamp();

    /// <summary>The chosen workers, in the order of their choice.</summary>
    public IReadOnlyList<WorkerId> Chosen => chosen;

    /// <summary>The number of the coordinator's plan that this choice follows; 0 if there is none.</summary>
    public int Plan { get; init; }

    /// <summary>True if the other workers belong to other aggregators, which send them their messages.</summary>
    public bool IsCohort { get; init; }

    /// <summary>
    /// True if the round ends with any number of updates, even none. Privacy is accounted by the draw, not by the workers that answer.
    /// </summary>
    public bool IsFinal { get; init; }

    /// <summary>Time since the choice.</summary>
    public TimeSpan SinceChosen => time.GetElapsedTime(_start);

    /// <summary>
    /// The number of updates that the round needs. It is less than the number of chosen workers if spare workers were chosen.
    /// </summary>
    public int Goal => goal;

    public bool Has(WorkerId worker) => _members.Contains(worker);

    /// <summary>Records that the model is being sent to a worker. Only the first call for a worker counts.</summary>
    public void Sent(WorkerId worker) => _sent.TryAdd(worker, time.GetTimestamp());

    /// <summary>The time since a worker was sent the model. If that was before a restart, the time since the choice.</summary>
    public TimeSpan SinceSent(WorkerId worker) => time.GetElapsedTime(_sent.GetValueOrDefault(worker, _start));
}
