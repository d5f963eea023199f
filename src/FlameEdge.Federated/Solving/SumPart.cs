using System.Numerics.Tensors;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Models;

namespace FlameEdge.Federated.Solving;

/// <summary>The trainer's side of a solved model. It does not train, but sends sums over the features of its rows.</summary>
internal sealed class SumPart(LocalModel local, ISummingTrainer trainer) : TrainerPart
{
    /// <summary>Creates the part; null if the model learns by gradient steps.</summary>
    public static SumPart? For(LocalModel local) =>
        local.Trainer is ISummingTrainer { Solver: not null } trainer ? new(local, trainer) : null;

    /// <inheritdoc/>
    /// <exception cref="DatasetException">The network's features are not finite, or too large.</exception>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken)
    {
        var sums = round.Change.Values;
        local.Trainer.Load(round.Received.Span);
        trainer.Sum(local.Rows, sums, cancellationToken);
        return Math.Abs(TensorPrimitives.MaxMagnitude<float>(sums)) <= local.Context.Job.Rounds.LargestValue
            ? new(local.Rows.Count, Math.Min(1, local.Rows.Count), double.NaN) // Sums have no loss.
            : throw new DatasetException(
                $"the network's features of '{local.Rows.Name}' are not finite, or their squares exceed rounds.largestValue. "
                    + "Give the rows the scale that the network was trained with, or raise that key"
            );
    }
}
