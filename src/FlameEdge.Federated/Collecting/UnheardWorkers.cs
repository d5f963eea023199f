using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Gives a verdict to the workers below an aggregator that was not counted.</summary>
internal static class UnheardWorkers
{
    /// <summary>Adds the verdict Unheard for each such worker to a round's verdicts, and sorts them by worker.</summary>
    public static IReadOnlyList<WorkerVerdict> AddTo(IReadOnlyList<WorkerVerdict> reported, RoleContext context)
    {
        var names = reported.Select(verdict => verdict.Worker).ToHashSet(StringComparer.Ordinal);
        var plan = context.LatestPlan?.Invoke() ?? context.Plan;
        var experiment = plan.Experiment(plan.Find(context.Worker.Id) ?? context.Worker);
        var uploaders = context
            .Job.Graph.Roles.Where(role => context.Job.Graph.Channels.Any(edge => edge.Has(role.Name, FunctionTags.Upload)))
            .Select(role => role.Name)
            .ToHashSet();
        var unheard = plan
            .Workers.Where(worker => experiment.Contains(worker.Id) && uploaders.Contains(worker.Role) && !names.Contains(worker.Id.Value))
            .Select(worker => new WorkerVerdict
            {
                Worker = worker.Id.Value,
                Verdict = Verdict.Unheard,
                Reason = "the aggregator above it was not counted",
            });
        return [.. reported.Concat(unheard).OrderBy(verdict => verdict.Worker, StringComparer.Ordinal)];
    }
}
