using FlameEdge.Methods;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Builds warnings that the model of a completed job may be useless, or that its score means little.</summary>
internal static class ModelDoubts
{
    // On fewer rows an accuracy of 0.9 is uncertain by more than 0.1, at a confidence of 95 %.
    private const int MinRows = 30;
    private const string OnlyOnDevices =
        "the model has no score, because gateways send none with privacy or secureAggregation: see their logs, or name an 'evaluation'";

    private const string NoneArrived = "the last model has no score, because no held-out row was scored: add rows, or name an 'evaluation'";

    private const string NoneInRings =
        "the model has no score, because rings below an aggregator do not score their held-out rows: name an 'evaluation'";

    private const string OnlyInLoops =
        "the model has no score, because trainers send none with privacy or secureAggregation: see their logs";
    private const string NoLoopScores =
        "the last model has no score, because no trainer has sent one: give the loop a function that evaluates";

    /// <summary>The warnings about the final model of a run.</summary>
    /// <param name="context">The worker that reports the end.</param>
    /// <param name="last">The last round, if there was one.</param>
    /// <param name="start">The score of the model that the run started from, if it has one.</param>
    public static IReadOnlyList<string> Of(RoleContext context, RoundResult? last, StartScore? start = null) =>
        [.. DataDoubts.OfStart(context), .. OfLoss(context.Job, last, start), .. OfChange(context.Job, last), .. OfLast(context, last)];

    private static string[] OfLoss(JobSpec job, RoundResult? last, StartScore? start) =>
        last is not null && IsJudged(job) && WorseEnd.Of(start, last, job.Method is SolvedLayer) is { } doubt ? [doubt] : [];

    private static IReadOnlyList<string> OfLast(RoleContext context, RoundResult? last)
    {
        if (last is null || !IsJudged(context.Job))
        {
            return [];
        }

        // An own loop chooses the rows that it scores.
        var ofPlan = context.Job.Method.Scoring == ScoringMode.ByUserCode ? null : EvaluationData.Doubt(context.Plan);

        // These doubts are about the learned rows, and a job that only scores has none.
        var ofData = context.Job.Method.Learns ? DataDoubts.Of(context.Data, context.Job.Evaluation, last.Matrix) : [];
        if (last is { Accuracy: null, Numbers: null, EvaluationRows: null })
        {
            return [ofPlan ?? WhyNoScore(context), .. ofData];
        }

        var mayBeSamples =
            last.Round > 0
            && context.Description is { Window: null, Shape: null }
            && context.Job.Datasets.Values.All(static dataset => dataset.Source is null or { Format: "csv" });
        var ofScores = Of(last.EvaluationRows, last.Matrix, last.Numbers, context.Data, mayBeSamples);
        string?[] doubts =
        [
            ofPlan,
            .. ofData,
            .. ofScores,
            SiteScores.Doubt(last),
            SiteScores.DoubtOfLoss(last),
            OfCoverage(context, last),
        ];
        return [.. doubts.OfType<string>()];
    }

    private static string WhyNoScore(RoleContext context) =>
        context.Job.Method.Scoring == ScoringMode.ByUserCode ? (HeldScores.IsSecret(context.Job) ? OnlyInLoops : NoLoopScores)
        : HeldScores.IsSecret(context.Job) && !context.HasAllData ? OnlyOnDevices
        : !context.HasAllData && IsAboveRings(context) ? NoneInRings
        : NoneArrived;

    private static bool IsAboveRings(RoleContext context) =>
        context.FindChannel(FunctionTags.RingAllReduce) is null
        && context.Job.Graph.Channels.Any(static channel => channel.Has(channel.Pair.First, FunctionTags.RingAllReduce));

    // An early stop that chooses the round before the last also gives equal hashes. An engine always trains the model that it gets.
    private static string[] OfChange(JobSpec job, RoundResult? last) =>
        job.Method.RunsUserCode
        && last is { Outcome: RoundOutcome.Completed }
        && last.Model == last.Base
        && last.BestRound != last.Round - 1
            ? [$"round {last.Round} has left the model unchanged: check that the loop trains it in each round, and not a copy"]
            : [];

    // A job that only scores names the missing workers in a doubt of its own.
    private static string? OfCoverage(RoleContext context, RoundResult last)
    {
        if (last is not { Round: > 0, Coverage.IsPartial: true })
        {
            return null;
        }

        var hasRings = context.Job.Graph.Channels.Any(static channel => channel.Pair.First == channel.Pair.Second);
        var why =
            !hasRings ? "the others were offline or too slow: check these gateways"
            : context.Job.Method.Scoring == ScoringMode.ByUserCode
                ? "only one member of a ring scores: score the model at each site after the loop"
            : "only one member of a ring scores: name an 'evaluation'";
        return $"the score is that{ScoreCoverage.TextOf(last.Coverage)}, because {why}";
    }

    /// <summary>The warnings that follow from the scores alone.</summary>
    /// <param name="rows">Number of scored rows, if it is known.</param>
    /// <param name="matrix">Scores of classes.</param>
    /// <param name="numbers">Errors in measured values.</param>
    /// <param name="data">The description of the training data; null if it is not known.</param>
    /// <param name="mayBeSamples">True if the rows may be samples of a signal, from which windows could be made.</param>
    public static IReadOnlyList<string> Of(
        int? rows,
        ConfusionMatrix? matrix,
        IReadOnlyList<NumberScore>? numbers,
        DescribedData? data = null,
        bool mayBeSamples = false
    )
    {
        // Good parts differ only by noise, so even an autoencoder that finds every defect is no better than their mean.
        List<string?> doubts =
        [
            .. NumberSummary.Doubts(numbers is null or [{ Limit: not null }] ? [] : numbers),
            Unexplained(numbers ?? []),
        ];
        if (rows < MinRows)
        {
            doubts.Add($"the score rests on only {rows} {(rows == 1 ? "row" : "rows")} and may be chance: score at least {MinRows}");
        }
        else if (matrix is not null)
        {
            doubts.Add(ClassDoubts.HardlyScored(matrix, data));
        }

        if (matrix is not null)
        {
            doubts.AddRange(ClassDoubts.NeverFound(matrix), ClassDoubts.MissesPooled(matrix), ClassDoubts.Guessing(matrix, mayBeSamples));
        }

        return [.. doubts.OfType<string>()];
    }

    /// <summary>
    /// True if the shared model is checked for warnings. False with <c>fedper</c>, whose shared model is only a part of each trainer's
    /// model.
    /// </summary>
    public static bool IsJudged(JobSpec job) => job.Personal?.Kind != PersonalSpec.FedPer;

    /// <summary>The reason for a job's end, followed by the warnings; null if there is neither.</summary>
    public static string? After(string? reason, IReadOnlyList<string> doubts) =>
        doubts.Count == 0 ? reason : string.Join("; ", reason is null ? doubts : doubts.Prepend(reason));

    // True if the learned mean is more than one deviation of the scored values away from their mean. Their variance follows from R².
    private static bool IsShifted(NumberScore score) =>
        score.Mean is { } mean && mean.Rmse * mean.Rmse > 2 * score.Rmse * score.Rmse / (1 - score.R2);

    // If the scored values lie far from the learned ones, even a useless model beats the mean of the learned rows.
    private static string? Unexplained(IReadOnlyList<NumberScore> numbers) =>
        numbers.FirstOrDefault(static one => one is { R2: < 0, Doubt: null, Class: null, Limit: null, Rows: >= MinRows } && IsShifted(one))
            is { } score
            ? $"{score.Label}: R² is below 0, so the scored values may lie outside the learned range: "
                + "learn from whole runs that cover it, without 'holdOut', and name others as 'evaluation'"
            : null;
}
