using FlameEdge.Channels;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// Divides a cohort into groups that send one update each. A ring is a group whose leader sends the update. Any other worker is its own
/// group.
/// </summary>
internal sealed class CohortGroups
{
    private readonly Dictionary<WorkerId, string> _rings;

    private CohortGroups(Dictionary<WorkerId, string> rings) => _rings = rings;

    /// <summary>The grouping in which each worker is its own group.</summary>
    public static CohortGroups Single { get; } = new([]);

    /// <summary>True if the cohort has rings.</summary>
    public bool HasRings => _rings.Count > 0;

    /// <summary>The current groups of the cohort below this end of a channel.</summary>
    public static CohortGroups Of(RoleContext context, IChannel channel) =>
        context.Job.Graph.Channels.FirstOrDefault(spec => spec.Has(channel.Endpoint.OtherRole, FunctionTags.RingAllReduce)) is { } ring
            ? new(context.CohortOf(channel).ToDictionary(worker => worker.Id, worker => $"ring {worker.Groups[ring.Name]}"))
            : Single;

    /// <summary>The name of a worker's group.</summary>
    public string Of(WorkerId worker) => _rings.GetValueOrDefault(worker, worker.Value);

    /// <summary>The number of groups that these workers belong to.</summary>
    public int Count(IEnumerable<WorkerId> workers) =>
        HasRings ? workers.Select(Of).Distinct(StringComparer.Ordinal).Count() : workers.Count();

    /// <summary>
    /// True if the report accounts for all <paramref name="samples"/> of the update of <paramref name="leader"/>. It may name only members
    /// of the leader's group, each once.
    /// </summary>
    public bool Accounts(WorkerId leader, List<WorkerVerdict>? report, long samples)
    {
        var named = new HashSet<string>(StringComparer.Ordinal);
        var sum = 0d; // A double, because the untrusted counts may overflow any integer.
        foreach (var verdict in report ?? [])
        {
            if (verdict is not { Worker: { } worker, Samples: >= 0 } || !named.Add(worker) || Of(new(worker)) != Of(leader))
            {
                return false;
            }

            sum += verdict.Verdict == Verdict.Counted ? verdict.Samples : 0;
        }

        return sum == samples;
    }
}
