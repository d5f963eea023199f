using FlameEdge.Methods;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Decides which trainers a whole score needs.</summary>
internal static class ScoringTrainers
{
    /// <summary>False for a trainer whose dataset holds out no rows, unless its own loop scores.</summary>
    public static bool MayHoldRows(JobSpec job, WorkerPlan worker) =>
        worker.Dataset is not { } id
        || job.Method.Scoring == ScoringMode.ByUserCode
        || job.Datasets.GetValueOrDefault(id) is not { HoldOut: 0 };

    /// <summary>What a score covers of the trainers below this top aggregator, or of the members of this worker's ring.</summary>
    /// <param name="scored">The number of trainers whose rows are in the score.</param>
    /// <param name="withoutRows">The number of trainers that have reported no rows to score.</param>
    public static ScoreCoverage CoverageOf(RoleContext context, int scored, int withoutRows = 0)
    {
        var plan = context.LatestPlan?.Invoke() ?? context.Plan;
        IEnumerable<WorkerPlan> workers = context.FindChannel(FunctionTags.RingAllReduce) is { } ring
            ? context.CohortOf(ring)
            : plan.Experiment(context.Worker).Select(plan.Find).OfType<WorkerPlan>();
        var trainers = workers.Count(worker =>
            worker.Dataset is not null && MayHoldRows(context.Job, worker) && !context.Absences.ContainsKey(worker.Id)
        );
        return new(scored, Math.Max(scored, trainers - withoutRows));
    }
}
