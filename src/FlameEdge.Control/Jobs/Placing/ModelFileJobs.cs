using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Repeating;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>Finds the workers that should run on agents which support <see cref="DescribedFile"/>.</summary>
internal static class ModelFileJobs
{
    /// <summary>True if older agents cannot read the job, because it only scores.</summary>
    public static bool Require(JobSpec job) => job.Rounds.Count == 0;

    /// <summary>True if a worker should run on a newer agent. An older one also cannot take the start of another optimizer.</summary>
    public static bool Prefer(JobSpec job, WorkerPlan worker) =>
        ReadsFile(job, worker) || (job.Fleet.Repeat is not null && Placement.IsTop(job, worker.Role));

    /// <summary>The doubt about a job that has such workers on older agents; null if it has none.</summary>
    public static string? Doubt(JobSpec? job, IEnumerable<WorkerRecord> workers, FleetView fleet)
    {
        List<string> older =
        [
            .. workers
                .Where(worker => job is not null && worker.Agent is not null && ReadsFile(job, worker.ToPlan()))
                .Select(static worker => worker.Agent)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal)
                .Where(agent => IsOlder(agent, fleet)),
        ];
        return older is []
            ? null
            : $"the older agent on {Placement.Names(older)} ignores the scale, columns and classes that a model file of FlameEdge records: "
                + "update it and submit the job again, or write them into the job";
    }

    /// <summary>The doubt about an older aggregator that was given the start of another optimizer; null if there is none.</summary>
    public static string? DoubtOfStart(RunStart? start, IEnumerable<WorkerRecord> tops, FleetView fleet) =>
        start is { HasOtherOptimizer: true } && tops.FirstOrDefault()?.Agent is { } agent && IsOlder(agent, fleet)
            ? $"this run may have begun anew, because the older agent on {agent} cannot go on with another optimizer: upgrade it"
            : null;

    private static bool IsOlder(string agent, FleetView fleet) =>
        fleet.Find(agent)?.Birth?.Supports.Contains(DescribedFile.Support) == false;

    // An older trainer with standardize: pooled takes columns, scale and classes from its aggregator.
    private static bool ReadsFile(JobSpec job, WorkerPlan worker) =>
        job.Model is { Kind: "onnx" }
        && !job.Graph.Roles.Any(static role => role.Program == Programs.Site)
        && (
            Placement.IsTop(job, worker.Role)
            || (worker.Dataset is { } id && job.Datasets.GetValueOrDefault(id)?.Standardize.Kind != "pooled")
        );
}
