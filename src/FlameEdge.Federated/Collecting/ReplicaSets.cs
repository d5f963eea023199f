using FlameEdge.Channels;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>The sets of aggregators in a cohort that share a group of workers and can replace each other.</summary>
/// <remarks>
/// A replica that is offline or has no trainers is not missing while another replica of its set takes part. Each replica that takes part
/// counts for the quorum.
/// </remarks>
internal sealed class ReplicaSets
{
    private readonly Dictionary<WorkerId, IReadOnlyList<WorkerId>> _sets;

    private ReplicaSets(Dictionary<WorkerId, IReadOnlyList<WorkerId>> sets) => _sets = sets;

    /// <summary>
    /// The sets below this end of a channel; null if there are no replicas, or if a coordinator chooses the participants.
    /// </summary>
    public static ReplicaSets? Of(RoleContext context, IChannel channel)
    {
        var role = channel.Endpoint.OtherRole;
        if (
            context.FindChannel(FunctionTags.Coordinate) is not null
            || context.Job.Graph.Channels.FirstOrDefault(spec => spec.Has(role, FunctionTags.Distribute)) is not { } below
        )
        {
            return null;
        }

        var sets = context
            .CohortOf(channel)
            .GroupBy(worker => worker.Groups[below.Name], worker => worker.Id)
            .Select(set => set.ToList())
            .Where(set => set.Count > 1);
        var bySet = sets.SelectMany(set => set, (set, worker) => (worker, set))
            .ToDictionary(entry => entry.worker, entry => (IReadOnlyList<WorkerId>)entry.set);
        return bySet.Count > 0 ? new(bySet) : null;
    }

    /// <summary>The replicas of each group.</summary>
    public IEnumerable<IReadOnlyList<WorkerId>> All => _sets.Values.Distinct();

    /// <summary>The other replicas of a worker's group.</summary>
    public IEnumerable<WorkerId> OthersOf(WorkerId worker) => _sets.GetValueOrDefault(worker, []).Where(other => other != worker);

    /// <summary>True if the worker is one of several replicas.</summary>
    public bool Has(WorkerId worker) => _sets.ContainsKey(worker);

    /// <summary>The number of replicas that a round does not need. Each set needs the replicas that take part, and at least one.</summary>
    public int Dispensable(Func<WorkerId, bool> takesPart) => All.Sum(set => set.Count - Math.Max(1, set.Count(takesPart)));
}
