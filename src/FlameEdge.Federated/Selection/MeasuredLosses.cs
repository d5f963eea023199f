using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>A trainer's part in Oort selection. It measures the loss of its rows under each model that it receives.</summary>
internal sealed class MeasuredLosses(LocalModel local) : TrainerPart
{
    private readonly SampleLosses _losses = new(local.Trainer, local.Context.Training);

    /// <summary>Creates the part; null if the job does not use Oort.</summary>
    public static MeasuredLosses? For(LocalModel local) =>
        local.Context.Job.Graph.Channels.Any(channel => channel.Selector.Kind == SelectorSpec.Oort) ? new(local) : null;

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken)
    {
        round.Head = round.Head with { SquaredLoss = SampleLosses.MeanSquare(_losses.Measure(local.Rows, cancellationToken)) };
        return next();
    }

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        _losses.Dispose();
        return base.DisposeAsync();
    }
}
