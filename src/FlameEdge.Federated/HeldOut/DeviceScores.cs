using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Training;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated.HeldOut;

/// <summary>A trainer's part in scoring. It scores each received model on the trainer's held-out rows before training.</summary>
/// <param name="held">Null without such rows. An aggregator that expects a score then gets an empty one, so that it does not wait.</param>
internal sealed class DeviceScores(LocalModel local, UpdateSender sender, Dataset? held) : TrainerPart
{
    private readonly RoleContext _context = local.Context;
    private readonly bool _isExpected =
        HeldScores.AreSent(local.Context) && ScoringTrainers.MayHoldRows(local.Context.Job, local.Context.Worker);

    /// <summary>Creates the part; null for an own loop without held-out rows, which answers for itself.</summary>
    public static async Task<DeviceScores?> ForAsync(LocalModel local, IChannel channel, CancellationToken cancellationToken) =>
        await RowsAsync(local.Context, cancellationToken) is var held && (held is not null || local.Loop is null)
            ? new(local, new UpdateSender(local.Context, channel), held)
            : null;

    /// <summary>Loads the held-out rows; null if there are too few, or if another worker scores the model.</summary>
    public static async Task<Dataset?> RowsAsync(RoleContext context, CancellationToken cancellationToken) =>
        context.HasAllData ? null : await HeldRowsAsync(context, cancellationToken);

    /// <summary>Loads the held-out rows; null if there are too few, or if the job names an evaluation.</summary>
    public static async Task<Dataset?> HeldRowsAsync(RoleContext context, CancellationToken cancellationToken) =>
        context is { Worker.Dataset: { } id, Job.Evaluation: null }
        && context.Job.Datasets[id] is { HoldOut: > 0 } dataset
        && await context.LoadRowsAsync(dataset with { IsScored = true }, cancellationToken) is { Count: > 0 } held
        && !context.Floor.Withholds(held.Count)
            ? held
            : null;

    /// <summary>
    /// Scores the model and sends the counts to the worker that asked. A score that is lost makes the sum smaller, never wrong.
    /// </summary>
    public override async Task ReceiveAsync(LocalRound round, CancellationToken cancellationToken)
    {
        if (round.Terms.WithHeldOut || (held is null && !round.Terms.ScoreOnly && !_isExpected))
        {
            return;
        }

        using var both = CancellationTokenSource.CreateLinkedTokenSource(round.Superseded, cancellationToken);
        try
        {
            if (held is null)
            {
                await sender.SendAsync(round.Request.From, HeldScore.None(round.Terms.Run).ToMessage(round.Number), both.Token);
                return;
            }

            var score = await local.Cores.RunAsync(() => Score(round.Received.Span, held, both.Token), both.Token);
            if (HeldScores.IsSecret(_context.Job))
            {
                var figures = score.Numbers is { } numbers
                    ? string.Join(", ", NumberSummary.Brief(numbers))
                    : $"accuracy {score.Accuracy:0.0000}";
                _context.LogLocally($"{figures} on the {score.Samples} rows that it holds out");
                return;
            }

            await sender.SendAsync(round.Request.From, HeldScore.Of(round.Terms.Run, score).ToMessage(round.Number), both.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // This model was superseded. The next model gets its own score.
        }
    }

    private EvaluationResult Score(ReadOnlySpan<float> received, Dataset rows, CancellationToken cancellationToken)
    {
        local.Trainer.Load(received[..local.Trainer.Layout.Length]);
        return local.Trainer.Evaluate(rows, HeldScores.IsSecret(_context.Job) ? default : _context.Floor, cancellationToken);
    }
}
