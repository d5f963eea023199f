using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Models;
using FlameEdge.Models.Declared;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Opens a job's model for training, as each learning role would.</summary>
internal static class ModelFit
{
    // The programs that train the job's model with an engine. A site of Canoe does so only with an own network.
    private static readonly string[] s_learners = ["trainer", "ring-trainer", "hybrid-trainer"];

    /// <summary>Throws unless all learning roles can open the model.</summary>
    /// <param name="engines">The available engines, the preferred one first.</param>
    /// <param name="sampleShape">Dimensions of a row.</param>
    /// <param name="classes">The names of the classes; null if they are not known.</param>
    /// <exception cref="FlameEdgeException">The error that a run would end with.</exception>
    public static void Require(
        JobSpec job,
        IReadOnlyList<IEngine> engines,
        IReadOnlyList<int> sampleShape,
        int classCount,
        IReadOnlyList<string>? classes
    )
    {
        foreach (var role in job.Graph.Roles.Where(role => s_learners.Contains(role.Program) || job.IsPatchedIn(role)))
        {
            var model = job.Model
                ?? throw new TopologyException(
                    $"job '{job.Name}' names no model: add a section 'model', such as: model: {{ kind: softmax }}"
                );
            var training = job.TrainingOf(role.Name);
            var runtime = job.RuntimeOf(role.Name, [.. engines.Select(static engine => engine.Name)]);
            var engine = engines.FirstOrDefault(engine => engine.Name == runtime)
                ?? throw new TopologyException(
                    $"role '{role.Name}' asks for the runtime '{runtime}', which this program does not include; "
                        + $"it has {string.Join(", ", engines.Select(engine => engine.Name))}. "
                        + "Use a program that has it, or change training.runtime"
                );
            var shape = model.Input ?? sampleShape;
            var outputs = model.Classes ?? (job.IsPatchedIn(role) && job.Canoe.Classes.Count > 0 ? job.Canoe.Classes.Count : classCount);
            using var trainer = Features.OpenWithoutEngine(model, shape, outputs, training)
                ?? engine.OpenFor(role, model, shape, outputs, training, job.Canoe.Classes.Count > 0 ? job.Canoe.Classes : classes);
        }
    }

    /// <summary>Checks, without data, that the model is small enough to run on some machine.</summary>
    /// <exception cref="TopologyException">The model is too large for any machine.</exception>
    public static void RequirePossible(JobSpec job)
    {
        if (job.Model is not { } model)
        {
            return;
        }

        foreach (var role in job.Graph.Roles)
        {
            WorkerMemory.Require(model, role, job.TrainingOf(role.Name), availableBytes: null);
        }
    }
}
