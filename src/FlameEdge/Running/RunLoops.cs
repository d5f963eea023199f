using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Hosting;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;
using FlameEdge.Trainers;

namespace FlameEdge.Running;

/// <summary>Prepares the own loops of a run.</summary>
internal static class RunLoops
{
    /// <summary>The file of the first weights, in a run whose job names none.</summary>
    public const string StartFile = "start.safetensors";

    /// <summary>Checks that the run has all that its loops need, before it changes its folder.</summary>
    /// <exception cref="TopologyException">The trainer or the file of the first weights is missing.</exception>
    public static LoopSetup Of(RunRequest request, JobPlan plan, IReadOnlyList<WorkerId> workers, KindCatalog kinds)
    {
        var loops = new LoopSetup { Commands = TrainerCommand.LoopsOf(request.Trainers) };
        if (plan.Job.Model is not { Method.RunsUserCode: true } model)
        {
            return request.Trainers is [var unused, ..]
                ? throw new TopologyException(
                    $"--trainer has no effect on this job; write model: {{ kind: own, trainer: {unused.Name} }}, or leave the option out"
                )
                : loops;
        }

        if (workers.Any(worker => plan.Find(worker)?.Dataset is not null))
        {
            WorkerLoops.Find(model, loops, kinds);
        }

        // The top aggregator checks this too, but only after each loop has started and loaded the model.
        if (request is { IsSimulated: false, IsInProcess: false, IsResume: false })
        {
            JobSizes.Require(plan.Job, MessageRoute.Of(request.Mqtt.Transfer.MaximumAssemblyBytes));
        }

        return model.Path is null && workers.Count < plan.Workers.Count
            ? throw OwnModel.MissingPath()
            : loops with
            {
                WritesFirstWeights = model.Path is null,
            };
    }

    /// <summary>The plan whose model file is in the run's folder. A new run gets a new file.</summary>
    public static JobPlan WithFirstWeights(JobPlan plan, RunFolder folder, bool isResume)
    {
        var path = folder.File(StartFile);
        if (!isResume)
        {
            BusyFile.Delete(path);
        }

        return new(plan.Job with { Model = plan.Job.Model is { } model ? model with { Path = path } : null }, plan.Workers);
    }
}
