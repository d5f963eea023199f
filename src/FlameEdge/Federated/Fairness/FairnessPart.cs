using FlameEdge.Diagnostics;
using FlameEdge.Federated.Training;
using FlameEdge.Models;

namespace FlameEdge.Federated.Fairness;

/// <summary>A trainer's part in FedGFT: it trains in the engine's place, and sends its terms beside its change.</summary>
internal sealed class FairnessPart(FairTraining training) : TrainerPart
{
    /// <summary>The part of a job with that optimizer; null in another.</summary>
    /// <exception cref="TopologyException">The engine cannot, or the data has no such class or feature.</exception>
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
            ) // A trainer has one.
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
