using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated;

/// <summary>Keeps the score of the learned model that a run starts from, so that old and new meet on the same rows.</summary>
internal sealed class StartScoring(RoleContext context)
{
    // The run can go on without this score, so it does not wait long.
    private static readonly TimeSpan s_longestWait = TimeSpan.FromMinutes(1);
    private static readonly RoundResult s_zero = RoundResult.Zero(string.Empty);

    /// <summary>The score, which each checkpoint stores; null if the run started from the seed.</summary>
    public StartScore? Score { get; private set; }

    /// <summary>True if the run's own loops give their accuracy in per cent. The first score stores this.</summary>
    public bool IsPercent => Score?.WasPercent == true;

    /// <summary>True if a restart has lost scores. A trainer that has stored its update does not score that round's model again.</summary>
    public bool MustAskAgain { get; private set; }

    /// <summary>Begins a new run, and scores its first model if that has learned before and this worker has the rows.</summary>
    /// <param name="continues">True if the values are those of an earlier run.</param>
    public async Task BeginAsync(
        bool continues,
        ITrainer trainer,
        ReadOnlyMemory<float> first,
        Dataset? rows,
        CancellationToken cancellationToken
    )
    {
        Score = continues || context.Job.Model is { StartsFromFile: true } ? new() : null;
        if (Score is not null && rows is { Count: > 0 })
        {
            trainer.Load(first.Span[..trainer.Layout.Length]);
            var score = await context.Compute.RunAsync(
                context.Training.Threads,
                () => trainer.Evaluate(rows, context.Floor, cancellationToken),
                cancellationToken
            );
            Score = StartScore.Of(s_zero.With(score, context.Description));
        }
    }

    /// <summary>Continues a stored run.</summary>
    public void Resume(Checkpoint checkpoint)
    {
        Score = checkpoint.Start;
        MustAskAgain = checkpoint is { Round: 0, Start.Rows: 0 } && HeldScores.CanAskAll(context.Job);
    }

    /// <summary>Takes the trainers' score of the first model. Of several, the one on most rows stays.</summary>
    public void Take(HeldScore score)
    {
        if (score.Rows > Score?.Rows)
        {
            var taken = StartScore.Of(s_zero.WithReceived(score, context, IsPercent));
            Score = IsPercent ? PercentAccuracy.Converted(taken) : taken;
        }
    }

    /// <summary>Converts the score if a round shows that the loops give their accuracy in per cent.</summary>
    public void Follow(RoundResult round) => Score = round.WasPercent == true ? PercentAccuracy.Converted(Score) : Score;

    /// <summary>Sends the first model to the trainers for scoring only.</summary>
    public async Task AskAgainAsync(HeldScores scores, RoundTerms terms, OutgoingModel model, CancellationToken cancellationToken)
    {
        var wait = context.Job.Rounds.Deadline < s_longestWait ? context.Job.Rounds.Deadline : s_longestWait;
        var (sum, missing) = await scores.AskAllAsync(terms.Head(wait, null), 0, model.Whole.Value, wait, cancellationToken);
        Take(sum);
        if (missing is [var first, ..])
        {
            context.Observer.Say(context.Worker.Id, $"the score of the first model lacks {missing.Count} of the workers, such as {first}");
        }
    }
}
