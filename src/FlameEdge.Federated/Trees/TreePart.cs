using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Training;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees;

/// <summary>The trainer's side of boosted trees. It does not train a model, but sends the sums of its rows' gradients.</summary>
internal sealed class TreePart(LocalModel local, TreeTrainer trainer) : TrainerPart
{
    private readonly int _threads = Math.Min(BlockBatch.ThreadsFor(trainer.Shape, local.Rows.Count), ThreadsOf(local.Context));
    private Dataset[]? _withHeldOut;

    /// <summary>Opens a model of kind <c>trees</c>.</summary>
    /// <exception cref="Diagnostics.ModelMismatchException">Trees cannot have this size.</exception>
    public static TreeTrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int outputs, TrainingSpec training) =>
        new(TreeShape.Of(model, sampleShape, outputs), training);

    /// <summary>Creates the part; null if the job has no trees.</summary>
    public static TreePart? For(LocalModel local) => local.Trainer is TreeTrainer trainer ? new(local, trainer) : null;

    /// <summary>Loads the model, which checks each feature, bin and shift.</summary>
    public override void Check(LocalRound round) => trainer.Load(round.Received.Span);

    /// <summary>Loads the held-out rows for the first round that learns from them.</summary>
    /// <remarks>
    /// Two updates for the same model can be subtracted, which gives the sums of the held-out rows. So these must reach the floor, too.
    /// </remarks>
    public override async Task ReceiveAsync(LocalRound round, CancellationToken cancellationToken)
    {
        if (round.Terms.WithHeldOut && _withHeldOut is null)
        {
            _withHeldOut = await DeviceScores.HeldRowsAsync(local.Context, cancellationToken) is { } held
                ? [local.Rows, held]
                : [local.Rows];
        }
    }

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken)
    {
        var datasets = round.Terms.WithHeldOut && _withHeldOut is { } all ? all : [local.Rows];
        return local.Context.Compute.WithIdleThreads(_threads, threads =>
            trainer.Sum(datasets, round.Change.Values, threads, local.Context.Floor, cancellationToken)
        );
    }

    // The trainers of one process work at the same time, so they share its threads.
    private static int ThreadsOf(RoleContext context) =>
        context.Compute.Limit / (context.HasAllData ? context.Plan.Workers.Count(static worker => worker.Dataset is not null) : 1);
}
