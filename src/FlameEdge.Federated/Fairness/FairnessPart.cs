using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Models;

namespace FlameEdge.Federated.Fairness;

/// <summary>A trainer's part in FedGFT. It replaces the engine's training, and sends the fairness terms with the change.</summary>
internal sealed class FairnessPart(FairTraining training) : TrainerPart
{
    /// <summary>Creates the part; null if the job uses another optimizer.</summary>
    /// <exception cref="TopologyException">
    /// The engine does not support FedGFT, or the data lacks the positive class or the feature.
    /// </exception>
    public static FairnessPart? For(LocalModel local)
    {
        var job = local.Context.Job;
        var worker = local.Context.Worker;
        return job.Optimizer.Fairness is { } spec
            ? new(
                new FairTraining(
                    spec,
                    local.Trainer,
                    local.Rows,
                    FairTraining.ColumnOf(spec, job.Datasets[worker.Dataset!.Value]),
                    local.Context.Training
                )
                {
                    Floor = local.Context.Floor,
                }
            ) // A trainer always has a dataset.
            : null;
    }

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken)
    {
        var result = training.Train(FairnessTerms.Of(round.Received.Span[^FairnessTerms.Count..]), round.Seed, cancellationToken);
        training.Terms.CopyTo(round.Change.Values[^FairnessTerms.Count..]);
        return result;
    }

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        training.Dispose();
        return base.DisposeAsync();
    }
}
