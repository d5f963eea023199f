using FlameEdge.Rounds;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>A model's score in brief: its accuracy, or else its errors, or else its loss.</summary>
internal sealed record ModelScore(double? Accuracy, IReadOnlyList<NumberScore>? Numbers, double? Loss, int? Rows)
{
    /// <inheritdoc cref="RoundResult.Coverage"/>
    public ScoreCoverage? Coverage { get; init; }

    /// <summary>Takes the values of an agent, which may be anything. Returns null if none is a score.</summary>
    public static ModelScore? Of(
        double? accuracy,
        IReadOnlyList<NumberScore>? numbers,
        double? loss = null,
        int? rows = null,
        ScoreCoverage? coverage = null
    )
    {
        var counted = rows > 0 ? rows : null;
        ModelScore? score =
            accuracy is >= 0 and <= 1 ? new(accuracy, null, null, counted)
            : numbers is { Count: > 0 } && numbers.All(IsPossible) ? new(null, [.. numbers.Select(Brief)], null, counted)
            : loss is { } value && double.IsFinite(value) && counted is not null ? new(null, null, value, counted)
            : null;
        return score is null ? null : score with { Coverage = ScoreCoverage.Checked(coverage) };
    }

    private static bool IsPossible(NumberScore number) =>
        number is { Label: not null, Mae: >= 0, Rows: >= 0 and <= int.MaxValue }
        && double.IsFinite(number.Mae + number.Rmse + (number.R2 ?? 0));

    private static NumberScore Brief(NumberScore number) => number with { Mean = null, Last = null, Matrix = null, Spread = null };
}
