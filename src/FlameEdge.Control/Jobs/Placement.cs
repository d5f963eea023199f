using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>
/// Chooses an agent for a worker: by the location of its data, then by capability, then by its group, then by lowest load, then by name.
/// The same fleet always gives the same result.
/// </summary>
internal static class Placement
{
    /// <summary>
    /// The dataset that a worker needs: its own, or the evaluation dataset for the top aggregator. Null if it needs none.
    /// </summary>
    public static DatasetId? DataOf(JobSpec job, WorkerPlan worker) => worker.Dataset ?? (IsTop(job, worker.Role) ? job.Evaluation : null);

    /// <summary>True if the role distributes the model or sums it in a ring, and fetches it from no other role.</summary>
    public static bool IsTop(JobSpec job, RoleName role) =>
        job.Graph.Channels.Any(channel => channel.Has(role, FunctionTags.Distribute) || channel.Has(role, FunctionTags.RingAllReduce))
        && !job.Graph.Channels.Any(channel => channel.Has(role, FunctionTags.Fetch));

    /// <summary>Groups equal sentences and lists their agents: <c>memory: needs 512 MB, has 256 MB on gw1, gw2</c>.</summary>
    public static string Grouped(IEnumerable<(string Text, string Agent)> found) =>
        string.Join(
            "; ",
            found
                .GroupBy(entry => entry.Text, StringComparer.Ordinal)
                .Select(group => $"{group.Key} on {Names(group.Select(entry => entry.Agent).Distinct(StringComparer.Ordinal).ToList())}")
        );

    /// <summary>Lists the first names, and counts the others.</summary>
    internal static string Names(IReadOnlyList<string> names) => ShortList.Of(names, most: 8);
}

/// <summary>An agent that may be given a worker.</summary>
/// <param name="Birth">The agent's description of itself.</param>
/// <param name="Workers">The number of workers that the agent already has.</param>
/// <param name="MemoryTaken">Bytes of memory that these workers need.</param>
/// <param name="StorageTaken">Bytes of storage that these workers need.</param>
/// <param name="HasRoom">False if another worker does not fit in the agent's task message.</param>
/// <param name="Refusal">The agent's reason for refusing this worker; null if it has not refused it.</param>
internal sealed record PlacementOffer(
    AgentBirth Birth,
    int Workers = 0,
    long MemoryTaken = 0,
    long StorageTaken = 0,
    bool HasRoom = true,
    string? Refusal = null
)
{
    /// <summary>
    /// The minimum memory of this job's workers on the agent, in bytes. They run at the same time, while different jobs may take turns.
    /// </summary>
    internal long MemoryOfJob { get; init; }

    /// <summary>True if a worker on the agent has met none of its peers. The agent is then the last choice.</summary>
    internal bool IsIsolated { get; init; }

    /// <summary>Bytes left in the agent's task message for the job's next worker.</summary>
    internal int TaskBytesLeft { get; init; } = int.MaxValue;
}

/// <summary>An agent for a worker, or why there is none.</summary>
internal sealed record PlacementChoice(string? Agent, string? Why)
{
    /// <summary>Why the agent does not belong to the group that the worker serves; null if it does, or there is no such group.</summary>
    internal string? Outside { get; init; }

    /// <summary>True if the worker's group has agents, and none of them is online.</summary>
    internal bool IsGroupAway { get; init; }
}
