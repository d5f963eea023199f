using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Chooses a worker's engine among those of the program.</summary>
internal static class WorkerEngine
{
    /// <exception cref="TopologyException">The program lacks the worker's runtime, or that cannot learn the job's labels.</exception>
    public static IEngine Of(JobSetup setup, WorkerPlan worker)
    {
        var job = setup.Plan.Job;
        string[] names = [.. setup.Engines.Select(static engine => engine.Name)];
        var runtime = job.RuntimeOf(worker.Role, names);
        var chosen = setup.Engines.FirstOrDefault(engine => engine.Name == runtime)
            ?? throw new TopologyException(
                $"'{worker.Id}' asks for the runtime '{runtime}', which this program does not include; it has {string.Join(", ", names)}. "
                    + "Run the worker with a program that has it, or change training.runtime"
            );
        return !chosen.PredictsNumbers && job.Training.PredictsNumbers
            ? throw new TopologyException(
                $"the runtime '{runtime}' learns classes only, and the job has {job.Training.PredictKey}; set training.runtime to onnx"
            )
            : chosen;
    }
}
