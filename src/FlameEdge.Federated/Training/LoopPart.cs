using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;

namespace FlameEdge.Federated.Training;

/// <summary>A trainer's part with a user's own loop. The loop scores each received model, and then trains in place of an engine.</summary>
internal sealed class LoopPart(LocalModel local, LocalLoop loop, UpdateSender sender) : TrainerPart
{
    private int Length => local.Trainer.Layout.Length;

    /// <summary>Creates the part; null if an engine trains.</summary>
    public static LoopPart? For(LocalModel local, IChannel channel) =>
        local.Loop is { } loop ? new(local, loop, new UpdateSender(local.Context, channel)) : null;

    /// <inheritdoc/>
    public override async Task ReceiveAsync(LocalRound round, CancellationToken cancellationToken)
    {
        using var both = CancellationTokenSource.CreateLinkedTokenSource(round.Superseded, cancellationToken);
        try
        {
            // A loop without a score answers too, so that the aggregator neither waits for it nor counts it as missing.
            var none = round.Terms.ScoreOnly || HeldScores.AreSent(local.Context) ? HeldScore.None(round.Terms.Run) : null;
            if ((await loop.ScoreAsync(round.Terms.Run, round.Received[..Length], both.Token) ?? none) is { } score)
            {
                await sender.SendAsync(round.Request.From, score.ToMessage(round.Number), both.Token);
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // This model was superseded. The next model gets its own score.
        }
    }

    /// <inheritdoc/>
    public override TrainingResult Train(LocalRound round, Func<TrainingResult> next, CancellationToken cancellationToken)
    {
        var result = loop.Train(round.Number, round.Seed, round.Received[..Length], round.Change.Memory[..Length], cancellationToken);
        local.Step.Complete(round.Change.Values, result.Steps);
        return result;
    }
}
