using System.Globalization;
using FlameEdge.Methods;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Running;

/// <summary>Formats figures for display.</summary>
internal static class Figures
{
    public static string Bytes(long bytes) =>
        bytes switch
        {
            >= 1_000_000_000 => Invariant($"{bytes / 1e9:0.00} GB"),
            >= 1_000_000 => Invariant($"{bytes / 1e6:0.00} MB"),
            >= 1_000 => Invariant($"{bytes / 1e3:0.0} kB"),
            _ => Invariant($"{bytes} B"),
        };

    public static string Seconds(double seconds) => Invariant($"{seconds:0.00} s");

    /// <summary>A share from 0 to 1, such as <c>46 %</c> or <c>0.3 %</c>.</summary>
    public static string Percent(double share) => share < 0.01 ? Invariant($"{share * 100:0.#} %") : Invariant($"{share * 100:0} %");

    public static string Score(double? score) => score is { } value ? Invariant($"{value:0.0000}") : "-";

    /// <summary>A score with the number of rows it was measured on, if that is known.</summary>
    public static string Score(double? score, long? rows) =>
        score is not null && rows is not null ? Invariant($"{Score(score)} on {rows} rows") : Score(score);

    /// <summary>Formats a model's score: its accuracy, or its error in each measured value.</summary>
    public static string Score(double? accuracy, IReadOnlyList<NumberScore>? numbers, long? rows) =>
        numbers is { Count: > 0 }
            ? $"{string.Join(", ", NumberSummary.Brief(numbers))}{(rows is null ? string.Empty : Invariant($" on {rows} rows"))}"
            : $"accuracy {Score(accuracy, rows)}";

    /// <summary>Formats the score of a round's model. Of an own loop, only the numbers that it gives are named.</summary>
    public static string Score(JobSpec job, RoundResult? round) => NumbersOf(job, round) + ScoreCoverage.TextOf(round?.Coverage);

    /// <summary>The rows of a round's score for a table, with their trainers if these are not all.</summary>
    public static string Rows(RoundResult? round) =>
        round?.EvaluationRows is { } rows ? Invariant($"{rows}{ScoreCoverage.TextOf(round.Coverage)}") : "-";

    /// <summary>Formats the numbers of an own loop, with the rows that they were measured on.</summary>
    public static string OfLoop(double? accuracy, double? loss, IReadOnlyDictionary<string, double>? metrics, long? rows) =>
        $"{(OwnMetrics.TextOf(accuracy, loss, OwnMetrics.Checked(metrics)) is { Length: > 0 } numbers ? numbers : "no number")}"
        + (rows is null ? string.Empty : Invariant($" on {rows} rows"));

    private static string NumbersOf(JobSpec job, RoundResult? round) =>
        job.Method.Scoring == ScoringMode.AtTheEnd && round?.EvaluationRows is null ? "no score"
        : job.Method.Scoring != ScoringMode.ByUserCode ? Score(round?.Accuracy, round?.Numbers, round?.EvaluationRows)
        : round is { EvaluationRows: not null } ? OfLoop(round.Accuracy, round.Loss, round.Metrics, round.EvaluationRows)
        : "no score";

    private static string Invariant(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
