namespace FlameEdge.Rounds;

/// <summary>The score of the learned model that a run starts from, on that run's rows.</summary>
internal sealed record StartScore
{
    /// <summary>Number of scored rows; 0 until a score has arrived.</summary>
    public int Rows { get; init; }

    /// <summary>From 0 to 1; null for measured values.</summary>
    public double? Accuracy { get; init; }

    /// <summary>The errors in brief, without matrices and baselines; null for classes.</summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <inheritdoc cref="RoundResult.Coverage"/>
    public ScoreCoverage? Coverage { get; init; }

    /// <summary><c>true</c> once the run's own loops are known to give their accuracy in per cent. This score is then converted.</summary>
    public bool? WasPercent { get; init; }

    /// <summary>Takes the score from the record of round 0.</summary>
    public static StartScore Of(RoundResult scored) =>
        new()
        {
            Rows = scored.EvaluationRows ?? 0,
            Accuracy = scored.Accuracy,
            Coverage = scored.Coverage,
            WasPercent = scored.WasPercent,
            Numbers = scored.AsFormer().Numbers is [_, ..] numbers
                ? [.. numbers.Select(static number => number with { Mean = null, Last = null })]
                : null,
        };
}
