using System.Runtime.CompilerServices;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Models.Declared;

/// <summary>
/// Estimates a worker's memory from the job file, before anything is loaded. It is a lower bound, so no job that could run is rejected.
/// </summary>
internal static class WorkerMemory
{
    // The copies of the model's values that a worker always holds, with any engine. A trainer holds the parameters, the gradients, the
    // received model and its update. An aggregator holds the model, the model being scored, and a sum of twice the width.
    private const int TrainerCopies = 4;
    private const int AggregatorCopies = 4;
    private const int SumCopies = 2;

    // A site with an own network holds it up to three times: to learn, as its twin, and for patches. A network that learns also has its
    // gradients, its start, its momentum, and its parameters before and after a step.
    private const int LearningCopies = 6;
    private const long Megabyte = 1_000_000;

    // Sizes are cached, because a job is parsed once but its size is needed for every agent, every second.
    private static readonly ConditionalWeakTable<ModelSpec, ModelSize> s_sizes = [];

    /// <summary>The minimum number of bytes that a role's worker needs; 0 if the job file does not determine it.</summary>
    /// <param name="fileBytes">The size of the job's model file, if that is known.</param>
    public static long LeastOf(JobSpec job, RoleSpec role, long fileBytes = 0)
    {
        if (job.Model is not { } model)
        {
            return 0;
        }

        var size = s_sizes.GetValue(model, SizeOf);
        if (!job.IsPatchedIn(role))
        {
            return BytesOf(size, role, job.TrainingOf(role.Name));
        }

        // All tensors of a file may be frozen, so each network counts once with the file's size.
        var hasTwin =
            job.Canoe.Numbers.GetValueOrDefault("keepsTwin", 1) != 0 && job.Canoe.Numbers.GetValueOrDefault("collaborates", 1) != 0;
        var learning = hasTwin ? 2 : 1;
        return ((learning + 1) * (fileBytes + (sizeof(float) * size.Frozen)))
            + (sizeof(float) * size.Learned * ((learning * LearningCopies) + 1));
    }

    /// <summary>The larger of the estimated minimum and the memory that the role asks for.</summary>
    public static long NeedOf(JobSpec job, RoleSpec role) => Math.Max(role.Needs.MemoryBytes ?? 0, LeastOf(job, role));

    /// <summary>Refuses a model that a role's worker cannot hold, before anything is allocated.</summary>
    /// <param name="model">The model. Its <c>Input</c> and <c>Classes</c> count if they are set.</param>
    /// <param name="availableBytes">Memory of this process; null if the worker runs on another machine.</param>
    /// <exception cref="TopologyException">The model is too large.</exception>
    public static void Require(ModelSpec model, RoleSpec role, TrainingSpec training, long? availableBytes)
    {
        var size = SizeOf(model);
        var count = size.Learned + size.Frozen;
        var least = BytesOf(size, role, training);
        if (least > availableBytes || (least > 0 && count > DeclaredModel.MaxValues))
        {
            var limit =
                least > availableBytes
                    ? $"this program has {availableBytes / Megabyte} MB"
                    : $"at most {DeclaredModel.MaxValues} parameters are possible";
            throw new TopologyException(
                $"the model has {count} parameters and needs at least {least / Megabyte} MB in role '{role.Name}', but {limit}; "
                    + "make it smaller, such as with fewer units in 'hidden'"
            );
        }
    }

    private static long BytesOf(ModelSize size, RoleSpec role, TrainingSpec training) =>
        CopiesOf(role.Program, training) is > 0 and var copies
            ? sizeof(float) * ((copies * size.Learned) + (role.Program == Programs.MiddleAggregator ? 0 : size.Frozen))
            : 0;

    private static long CopiesOf(string program, TrainingSpec training) =>
        program switch
        {
            Programs.Trainer or Programs.RingTrainer or Programs.HybridTrainer => TrainerCopies + SlotsOf(training),
            Programs.Aggregator or Programs.AsynchronousAggregator => AggregatorCopies,
            Programs.MiddleAggregator => SumCopies,
            _ => 0,
        };

    // The number of state values that the optimizer keeps per parameter.
    private static int SlotsOf(TrainingSpec training) =>
        training.Optimizer != OptimizerKind.Sgd ? 2
        : training.Momentum > 0 ? 1
        : 0;

    private static ModelSize SizeOf(ModelSpec model)
    {
        if (!DeclaredModel.IsDeclared(model))
        {
            return new(0, 0);
        }

        try
        {
            // Sizes that depend on the data are assumed to be as small as the model allows.
            var input = model.Input
                ?? model.Kind switch
                {
                    "lenet" => [1, 12, 12],
                    "cnn" => [1, 2],
                    _ => [1],
                };
            var classes = model.Classes ?? 1;
            if (DeclaredModel.CountOf(model, input, classes) is > DeclaredModel.MaxValues and var count)
            {
                return new(count, 0);
            }

            var declared = DeclaredModel.Of(model, input, classes);
            return new(declared.Layout.Length, declared.Tensors.Length - declared.Layout.Length);
        }
        catch (ModelMismatchException)
        {
            return new(0, 0); // The error is reported when the model is opened.
        }
    }

    private sealed record ModelSize(long Learned, long Frozen);
}
