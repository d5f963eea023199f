using System.Globalization;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Methods;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>
/// Detects diverged learning, whose steps were too large for the data. A different quorum or deadline does not help then.
/// </summary>
internal static class Divergence
{
    /// <summary>The start of the verdict on an update whose values are too large.</summary>
    public const string OutOfRange = "out of range: a value is";

    /// <summary>The words in a codec's error message about an update that overflowed.</summary>
    public const string NotFinite = "values that are not finite";

    private const string SolvedWithoutLoss =
        "the network's features of a scored row are not finite; give the rows the scale that the network was trained with";

    // Standardized values are seldom beyond 10.
    private const float LargestScaled = 100;

    // Guessing has a loss of ln(classes). A useful model with a few confident errors may have a higher loss.
    private const double TimesGuessing = 10;
    private const double MostlyRight = 0.9;

    // A model only guesses if its mean recall has come less of the way from that of guessing to 1.
    private const double LeastSkill = 0.1;

    /// <summary>Why the last model of a run is no result; null if it is one. An own loop need not give a loss.</summary>
    public static string? FailureOf(RoleContext context, RoundResult last, Dataset? rows)
    {
        var isLost = HasNoFiniteLoss(last)
            ? context.Job.Method.Scoring != ScoringMode.ByUserCode || last.NonFiniteRows > 0
            : ShowsLearning(context.Job, last) && IsUseless(last, rows);
        return isLost ? Of(context, last, rows) : null;
    }

    /// <summary>Describes the divergence in a run's last round; null if there is none.</summary>
    public static string? Of(RoleContext context, RoundResult last, Dataset? rows) =>
        context.Job.Method switch
        {
            SolvedLayer => HasNoFiniteLoss(last) ? SolvedWithoutLoss : null,
            OwnLoop => OfLoop(last),
            GradientDescent or BoostedTrees or Methods.OnlyScoring => OfEngine(context, last, rows),
        };

    /// <summary>Describes the divergence and its remedy. Returns null if the round is sound, or failed for other reasons.</summary>
    /// <param name="round">The last round.</param>
    /// <param name="rows">Rows in the form that trainers learn from; null if this process has none.</param>
    /// <param name="description">Names the features of the rows.</param>
    public static string? Of(RoundResult round, Dataset? rows, DataDescription? description, double learningRate)
    {
        if (HasNoFiniteLoss(round))
        {
            return $"the model of round {round.Round} has no finite loss; {Remedy(rows, description, learningRate)}";
        }

        var hasDiverged =
            (round.Outcome == RoundOutcome.NoQuorum && AreOutOfRange(round)) || IsUseless(round, rows) || IsDoubtful(round, rows);
        return hasDiverged ? Remedy(rows, description, learningRate) : null;
    }

    /// <summary>True if a round's model was scored, and its loss is infinite or not a number. Such a model is no result.</summary>
    public static bool HasNoFiniteLoss(RoundResult round) => round is { EvaluationRows: > 0, Loss: null };

    /// <summary>True if a round's model is surely no result: its loss is far above that of guessing, and it answers no better.</summary>
    public static bool IsUseless(RoundResult round, Dataset? rows) =>
        round.Numbers is { } numbers ? numbers.All(IsFarOff) : HasHighLoss(round, rows) && OnlyGuesses(round, ClassesOf(round, rows));

    // The noise of privacy is no step of learning, and the shared model of fedper is only a part of each model.
    // An autoencoder need not come near the mean of rows that differ only by noise.
    private static bool ShowsLearning(JobSpec job, RoundResult last) =>
        last.Round > 0 && job is { Privacy: null, Training.Predicts: not PredictionKind.Input } && ModelDoubts.IsJudged(job);

    private static string? OfLoop(RoundResult last) =>
        HasNoFiniteLoss(last) && last.NonFiniteRows > 0
            ? $"the model of round {last.Round} has no finite loss; check the loop's function that evaluates, or lower its learning rate"
        : last.Outcome == RoundOutcome.NoQuorum && AreOutOfRange(last)
            ? "learning diverged: the loop's changes are not finite, or beyond rounds.largestValue; lower its learning rate"
        : null;

    // The size of an own loss cannot be compared with that of guessing. It may also be the reason for values that are not finite.
    private static string? OfEngine(RoleContext context, RoundResult last, Dataset? rows)
    {
        var rate = context.Job.Training.LearningRate;
        if ((context.Training.OwnLoss ?? context.Job.Training.OwnLoss) is not { } loss)
        {
            return Of(last, rows, context.Description, rate);
        }

        var judged = last.Loss is null ? last : last with { Loss = 0 };
        return Of(judged, rows, context.Description, rate) is { } fault
            ? $"{fault}, or check that the loss '{loss}' and its gradient stay finite"
            : null;
    }

    private static string Remedy(Dataset? rows, DataDescription? description, double learningRate)
    {
        var rate = string.Create(CultureInfo.InvariantCulture, $"training.learningRate ({learningRate})");
        return description is { Standardize: not "none" } ? $"learning diverged: lower {rate}"
            : rows is not { Count: > 0 } ? $"learning diverged: write standardize: pooled in the datasets, or lower {rate}"
            : Largest(rows) is var (feature, value) && value > LargestScaled
                ? string.Create(
                    CultureInfo.InvariantCulture,
                    $"learning diverged, because {NameOf(feature, description)} has values up to {value:G6}: "
                        + $"write standardize: pooled in the datasets, or lower {rate}"
                )
            : $"learning diverged: lower {rate}";
    }

    private static bool AreOutOfRange(RoundResult round)
    {
        var reasons = round
            .Verdicts.Where(verdict => verdict.Verdict == Verdict.Refused)
            .Select(verdict => verdict.Reason ?? string.Empty)
            .ToList();
        return reasons.Count > 0
            && reasons.TrueForAll(reason =>
                reason.StartsWith(OutOfRange, StringComparison.Ordinal) || reason.Contains(NotFinite, StringComparison.Ordinal)
            );
    }

    private static bool IsDoubtful(RoundResult round, Dataset? rows) =>
        round.Numbers?.Any(IsFarOff) ?? (HasHighLoss(round, rows) && !(round.Accuracy > MostlyRight));

    // For a measured value, guessing means predicting the mean.
    private static bool IsFarOff(NumberScore number) => number.Class is null && number.Mae > TimesGuessing * number.Mean?.Mae;

    private static int ClassesOf(RoundResult round, Dataset? rows) => rows?.ClassCount ?? round.Matrix?.Classes.Count ?? 0;

    private static bool HasHighLoss(RoundResult round, Dataset? rows) =>
        ClassesOf(round, rows) is > 1 and var classes && round.Loss is { } loss && !(loss <= TimesGuessing * Math.Log(classes));

    // Unlike the accuracy, the mean recall of guessing is the same however rare a class is.
    private static bool OnlyGuesses(RoundResult round, int classes)
    {
        double[] recalls = [.. (round.Matrix?.Classes ?? []).Select(static one => one.Recall).OfType<double>()];
        var (recall, chance) = recalls.Length > 1 ? (recalls.Average(), 1.0 / recalls.Length) : (round.Accuracy ?? 0, 1.0 / classes);
        return recall < chance + (LeastSkill * (1 - chance));
    }

    private static (int Feature, float Value) Largest(Dataset rows)
    {
        var at = 0;
        var largest = 0f;
        var values = new float[rows.FeatureCount];
        for (var row = 0; row < rows.Count; row++)
        {
            rows.CopyRow(row, values);
            for (var feature = 0; feature < values.Length; feature++)
            {
                if (Math.Abs(values[feature]) > largest)
                {
                    (at, largest) = (feature, Math.Abs(values[feature]));
                }
            }
        }

        return (at, largest);
    }

    private static string NameOf(int feature, DataDescription? description)
    {
        feature /= description?.Window is { IsRaw: true } window ? window.Samples : 1;
        foreach (var column in description?.Features ?? [])
        {
            if (feature < column.Width)
            {
                return $"'{column.Column}'";
            }

            feature -= column.Width;
        }

        return $"feature {feature}";
    }
}
