using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs;

/// <summary>Where a worker should run: where its data is, then who can run it, then who has least to do, then by name. The same fleet gives the same answer.</summary>
public static class Placement
{
    /// <summary>The best agent for a worker, or why there is none.</summary>
    public static PlacementChoice Choose(JobSpec job, WorkerPlan worker, IReadOnlyList<PlacementOffer> offers) =>
        new Placer(job, offers).Choose(worker);

    /// <summary>The dataset a worker cannot do without: its own, or for the top aggregator the one the model is scored on; null for none.</summary>
    public static DatasetId? DataOf(JobSpec job, WorkerPlan worker) => worker.Dataset ?? (IsTop(job, worker.Role) ? job.Evaluation : null);

    /// <summary>True for the role that distributes the model, or sums it among equals, and fetches it from nobody.</summary>
    public static bool IsTop(JobSpec job, RoleName role) =>
        job.Graph.Channels.Any(channel => channel.Has(role, FunctionTags.Distribute) || channel.Has(role, FunctionTags.RingAllReduce))
        && !job.Graph.Channels.Any(channel => channel.Has(role, FunctionTags.Fetch));

    /// <summary>Sentences with the agents they are about: <c>memory: needs 512 MB, has 256 MB on gw1, gw2</c>.</summary>
    public static string Grouped(IEnumerable<(string Text, string Agent)> found) =>
        string.Join(
            "; ",
            found
                .GroupBy(entry => entry.Text, StringComparer.Ordinal)
                .Select(group => $"{group.Key} on {Names(group.Select(entry => entry.Agent).Distinct(StringComparer.Ordinal).ToList())}")
        );

    private static string Names(List<string> names) =>
        names.Count <= 8 ? string.Join(", ", names) : $"{string.Join(", ", names.Take(8))} and {names.Count - 8} more";
}

/// <summary>An agent that may be given a worker.</summary>
/// <param name="Birth">What it is.</param>
/// <param name="Workers">Workers it has already.</param>
/// <param name="MemoryTaken">Bytes of memory that these have asked for.</param>
/// <param name="StorageTaken">Bytes of storage that these have asked for.</param>
/// <param name="HasRoom">False where its task cannot name another worker.</param>
/// <param name="Refusal">What it said when it refused this very worker; null where it has not.</param>
public sealed record PlacementOffer(
    AgentBirth Birth,
    int Workers = 0,
    long MemoryTaken = 0,
    long StorageTaken = 0,
    bool HasRoom = true,
    string? Refusal = null
)
{
    /// <summary>Bytes of memory that the same job's workers here need at least: they run at the same time, where other jobs may wait for each other.</summary>
    internal long MemoryOfJob { get; init; }

    /// <summary>Bytes that its task has left for the job's next worker.</summary>
    internal int TaskBytesLeft { get; init; } = int.MaxValue;
}

/// <summary>An agent for a worker, or why there is none.</summary>
public sealed record PlacementChoice(string? Agent, string? Why);
