using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Tasklets;

/// <summary>Opens models for roles. Reports each notice of the engine or the model once for all workers of the process.</summary>
internal static class EngineOpening
{
    private static readonly ConditionalWeakTable<IEngine, ConcurrentDictionary<string, bool>> s_reported = [];

    /// <summary>Opens a model with the worker's engine.</summary>
    /// <exception cref="ModelMismatchException">The model cannot be built, trained or fed with such samples.</exception>
    public static ITrainer OpenModel(
        this RoleContext context,
        ModelSpec model,
        IReadOnlyList<int> sampleShape,
        int classCount,
        TrainingSpec training
    )
    {
        var trainer = context.Engine.OpenFor(
            context.Role,
            model with
            {
                HasFormerTensors = context.Job.Model is { HasFormerTensors: true },
            },
            sampleShape,
            classCount,
            training,
            context.Job.Canoe.Classes is { Count: > 0 } named ? named : context.Description?.Classes
        );
        var reported = s_reported.GetOrCreateValue(context.Engine);
        string?[] lines =
        [
            context.Engine.Notice is { } notice ? $"{context.Engine.Name}: {notice}" : null,
            trainer.Notice is { } doubt ? $"warning: {doubt}" : null,
        ];
        foreach (var line in lines.OfType<string>().Where(line => reported.TryAdd(line, true)))
        {
            context.Observer.Say(context.Worker.Id, line);
        }

        return trainer;
    }

    /// <summary>Opens a model for a role, if this process has the memory for it.</summary>
    /// <param name="classes">The names of the classes, for an error message; null if they are not known.</param>
    /// <exception cref="TopologyException">The model is too large.</exception>
    /// <exception cref="ModelMismatchException">The model cannot be built, trained or fed with such samples.</exception>
    public static ITrainer OpenFor(
        this IEngine engine,
        RoleSpec role,
        ModelSpec model,
        IReadOnlyList<int> sampleShape,
        int classCount,
        TrainingSpec training,
        IReadOnlyList<string>? classes = null
    )
    {
        var available = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;
        WorkerMemory.Require(model with { Input = sampleShape, Classes = classCount }, role, training, available);
        try
        {
            return engine.Open(model, sampleShape, classCount, training);
        }
        catch (ModelMismatchException error) when (error.InnerException is TooFewOutputsException lack && classes?.Count == classCount)
        {
            throw lack.For(classes);
        }
        catch (OutOfMemoryException error)
        {
            throw new TopologyException($"the model of role '{role.Name}' does not fit the memory of this program; make it smaller", error);
        }
    }
}
