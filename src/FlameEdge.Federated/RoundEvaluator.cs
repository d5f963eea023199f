using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Federated.Stopping;
using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;

namespace FlameEdge.Federated;

/// <summary>Scores a top aggregator's models: on its own evaluation rows, or with the scores that trainers send.</summary>
/// <param name="trainer">The opened model, which the caller disposes.</param>
/// <param name="rows">The evaluation rows; null if the aggregator has none.</param>
/// <param name="scores">Receives the trainers' scores; null if they send none.</param>
internal sealed class RoundEvaluator(
    RoleContext context,
    RunProgress run,
    GlobalModel model,
    EarlyStop stop,
    ITrainer trainer,
    Dataset? rows,
    HeldScores? scores
)
{
    // Only the last model's score is left, so workers should not wait long for it.
    private static readonly TimeSpan s_lastScore = TimeSpan.FromMinutes(1);
    private readonly StartScoring _start = new(context);

    /// <summary>The evaluation rows; null if the aggregator has none.</summary>
    public Dataset? Rows => rows;

    /// <summary>True if trainers send scores. They arrive one round late.</summary>
    public bool ReceivesScores => scores is not null;

    /// <inheritdoc cref="StartScoring.Score"/>
    public StartScore? Start => _start.Score;

    private RoundHistory Rounds => run.Rounds;

    /// <inheritdoc cref="StartScoring.BeginAsync"/>
    public Task BeginAsync(bool continues, CancellationToken cancellationToken) =>
        _start.BeginAsync(continues, trainer, model.Values.Memory, rows, cancellationToken);

    /// <inheritdoc cref="StartScoring.Resume"/>
    public void Resume(Checkpoint checkpoint) => _start.Resume(checkpoint);

    /// <summary>Asks the trainers for the first model's score, if a restart has lost it.</summary>
    /// <param name="stepOf">Gives the fixed-point step of a round.</param>
    public async Task RecoverStartScoreAsync(Func<int, SumStep> stepOf, CancellationToken cancellationToken)
    {
        if (_start.MustAskAgain && scores is not null)
        {
            var first = model.EncodeStandalone();
            await _start.AskAgainAsync(scores, new(run.Id, 0, first.Base, stepOf(1)), first, cancellationToken);
        }
    }

    /// <summary>Adds the score of the present model on the evaluation rows to a round's result.</summary>
    public async Task<RoundResult> ScoreAsync(RoundResult result, CancellationToken cancellationToken)
    {
        if (rows is null || stop.LearnsHeldOut)
        {
            return result;
        }

        trainer.Load(model.Weights);
        var score = await context.Compute.RunAsync(
            context.Training.Threads,
            () => trainer.Evaluate(rows, context.Floor, cancellationToken),
            cancellationToken
        );
        return result.With(score, context.Description);
    }

    /// <summary>Collects the scores that trainers send in a round. They are those of the previous round's model.</summary>
    /// <param name="isOver">Is cancelled when the round ends.</param>
    /// <param name="stopping">Is cancelled when this worker stops. The scores that have arrived by then are dropped.</param>
    public async Task ScorePreviousAsync(int round, CancellationToken isOver, CancellationToken stopping)
    {
        if (scores is null || stop.LearnsHeldOut)
        {
            return;
        }

        var score = await scores.GatherAsync(run.Id, round, isOver);
        if (score.Rows == 0 || stopping.IsCancellationRequested)
        {
            return;
        }

        if (Rounds.Completed == 0)
        {
            _start.Take(score);
        }

        if (Rounds.Count > 0)
        {
            Take(score);
            context.Observer.RoundScored(context.Worker.Id, Rounds[^1] with { Start = Start });
        }
    }

    /// <summary>Asks the trainers to score the last model. Returns true if the last round's record has changed.</summary>
    /// <param name="stepOf">Gives the fixed-point step of a round.</param>
    public async Task<bool> ScoreLastAsync(Func<int, SumStep> stepOf, CancellationToken cancellationToken)
    {
        if (scores is null || run.LacksRound || stop.LearnsHeldOut || Rounds is not [.., { EvaluationRows: null, Accuracy: null }])
        {
            return false;
        }

        var outgoing = model.Encode();
        var terms = new RoundTerms(run.Id, Rounds.Count + 1, outgoing.Base, stepOf(Rounds.Count + 1));
        var needed = context.Job.Method.TimeToScore(context.Job.Rounds.Deadline);
        var wait = needed > s_lastScore ? needed : s_lastScore;
        var score = await scores.AskLastAsync(terms.Head(wait, null), terms.Round, outgoing.Whole.Value, wait, cancellationToken);
        Take(score);
        return score.Rows > 0;
    }

    /// <summary>Adds a score for each part of the evaluation rows to the last round's record.</summary>
    public async Task ScoreSitesAsync(CancellationToken cancellationToken)
    {
        if (
            Rounds is [.., { EvaluationRows: not null } last]
            && rows is { Parts.Count: > 1 }
            && (stop.LearnsHeldOut ? await stop.BestAsync(cancellationToken) : model.Values) is { } scored
        )
        {
            trainer.Load(scored.Values[..trainer.Layout.Length]);
            Rounds[^1] = await context.Compute.RunAsync(
                context.Training.Threads,
                () => SiteScores.AddTo(last, trainer, rows, cancellationToken),
                cancellationToken
            );
        }
    }

    /// <summary>Converts the rounds that were scored before the loops were known to give per cent, and returns their new records.</summary>
    public IReadOnlyList<RoundResult> ConvertEarlier() => _start.IsPercent ? Rounds.Change(PercentAccuracy.Converted) : [];

    /// <summary>Reports the score of the run's result to the observer.</summary>
    public void ReportScore() => context.Observer.RoundScored(context.Worker.Id, Rounds[^1] with { Start = Start, IsLastScore = true });

    private void Take(HeldScore score)
    {
        Rounds[^1] = Rounds[^1].WithReceived(score, context, _start.IsPercent);
        _start.Follow(Rounds[^1]);
    }
}
