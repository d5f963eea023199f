using System.Runtime.CompilerServices;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Models.Declared;

/// <summary>The memory that a worker needs at least, known from the job's text before anything is loaded: a lower bound, so that nothing is refused that could run.</summary>
internal static class WorkerMemory
{
    // Copies of the model's values that a worker holds as long as it runs, whichever engine trains.
    // A trainer: parameters, gradients, the model it received, its update. An aggregator: the model, the one that is scored, and a sum of twice the width.
    private const int TrainerCopies = 4;
    private const int AggregatorCopies = 4;
    private const int SumCopies = 2;

    // Each job's text is read once, and asked about for every agent and every second.
    private static readonly ConditionalWeakTable<ModelSpec, ModelSize> Sizes = [];

    /// <summary>Bytes that a role's worker needs at least; 0 where the job's text does not tell.</summary>
    public static long LeastOf(JobSpec job, RoleSpec role)
    {
        if (job.Model is not { } model || CopiesOf(role.Program, job.TrainingOf(role.Name)) is not (> 0 and var copies))
        {
            return 0;
        }

        var size = Sizes.GetValue(model, SizeOf);
        return sizeof(float) * ((copies * size.Learned) + (role.Program == Programs.MiddleAggregator ? 0 : size.Frozen));
    }

    /// <summary>The same, or what the role asks for where that is more.</summary>
    public static long NeedOf(JobSpec job, RoleSpec role) => Math.Max(role.Needs.MemoryBytes ?? 0, LeastOf(job, role));

    private static long CopiesOf(string program, TrainingSpec training) => program switch
    {
        Programs.Trainer or Programs.RingTrainer or Programs.HybridTrainer => TrainerCopies + SlotsOf(training),
        Programs.Aggregator or Programs.AsynchronousAggregator => AggregatorCopies,
        Programs.MiddleAggregator => SumCopies,
        _ => 0,
    };

    // What the optimizer remembers of each value.
    private static int SlotsOf(TrainingSpec training) => training.Optimizer != OptimizerKind.Sgd ? 2 : training.Momentum > 0 ? 1 : 0;

    private static ModelSize SizeOf(ModelSpec model)
    {
        if (!DeclaredModel.IsDeclared(model))
        {
            return new(0, 0);
        }

        try
        {
            // What only the data tells is taken as small as the model allows.
            var declared = DeclaredModel.Of(model, model.Input ?? (model.Kind == "lenet" ? [1, 12, 12] : [1]), model.Classes ?? 1);
            return new(declared.Layout.Length, declared.Tensors.Length - declared.Layout.Length);
        }
        catch (OverflowException)
        {
            return new(int.MaxValue, 0); // More values than one model can have.
        }
        catch (ModelMismatchException)
        {
            return new(0, 0); // Whoever opens the model says what is wrong with it.
        }
    }

    private sealed record ModelSize(long Learned, long Frozen);
}
