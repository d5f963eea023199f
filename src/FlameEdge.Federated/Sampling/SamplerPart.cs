using FlameEdge.Channels;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Training;
using FlameEdge.Models;

namespace FlameEdge.Federated.Sampling;

/// <summary>A trainer's part in FedBalancer. It trains on selected rows, and reports the losses that its aggregator needs.</summary>
internal sealed class SamplerPart(LocalModel local, BalancedSamples samples) : TrainerPart
{
    /// <inheritdoc/>
    public override IReadOnlyList<StateVector> Carried => samples.State;

    /// <summary>Creates the part; null if the job has no sampler.</summary>
    public static SamplerPart? For(LocalModel local) =>
        local.Context.Job.Sampler is { } spec
            ? new(local, new BalancedSamples(spec, local.Trainer, local.Rows, local.Context.Training) { Floor = local.Context.Floor })
            : null;

    /// <summary>Reads the update's transfer time from a verdict.</summary>
    public override void OnMessage(MessageArrived message)
    {
        if (message.Message.Kind == MessageKind.Verdict)
        {
            samples.RecordTransferTime(FederatedJson.Read(message.Message.Head.Span, FederatedJson.Default.VerdictHead).OnTheWay);
        }
    }

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken)
    {
        var isWhole = false;
        try
        {
            var result = samples.Train(local.Trainer, round.Terms.LossThreshold ?? 0, LeftOfPace(round), round.Seed, cancellationToken);
            isWhole = true;
            return result;
        }
        finally
        {
            var took = local.Context.Time.GetElapsedTime(round.BeganAt);
            samples.Took(took, isWhole);
            round.Head = round.Head with { Trained = took.TotalSeconds, Sampled = samples.Report };
        }
    }

    /// <inheritdoc/>
    public override ValueTask DisposeAsync()
    {
        samples.Dispose();
        return base.DisposeAsync();
    }

    private TimeSpan? LeftOfPace(LocalRound round) =>
        round.Terms.PaceSeconds is { } seconds
            ? TimeSpan.FromSeconds(Math.Clamp(seconds, 0, local.Context.Job.Rounds.Deadline.TotalSeconds))
                - local.Context.Time.GetElapsedTime(round.Request.ArrivedAt)
            : null;
}
