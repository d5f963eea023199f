using static System.FormattableString;

namespace FlameEdge.Collaborative.Results;

/// <summary>A site's score at the end of its stream. Each class, or each band of a value, counts equally.</summary>
internal sealed record FinalScore
{
    /// <summary>The rows of the job's <c>evaluation</c>, or the test rows of the site's stream.</summary>
    public const string Evaluation = "evaluation";

    /// <summary>The rows that the site's dataset holds out.</summary>
    public const string HeldOut = "heldOut";

    /// <summary>The rows that the site learns from.</summary>
    public const string Training = "training";

    /// <summary><see cref="Evaluation"/>, <see cref="HeldOut"/> or <see cref="Training"/>.</summary>
    public required string On { get; init; }

    /// <summary>The number of scored rows.</summary>
    public required int Rows { get; init; }

    /// <summary>How many of them are among the rows that the site learns from.</summary>
    public int LearnedRows { get; init; }

    /// <summary>The mean recall of the classes, in [0, 1]; null for a value.</summary>
    public double? Accuracy { get; init; }

    /// <summary>The mean absolute error in the value's own unit; null for classes, and if the predictions are not finite.</summary>
    public double? Error { get; init; }

    /// <summary>The figure and the rows that it was measured on.</summary>
    public string Line()
    {
        var figure =
            Accuracy is { } accuracy ? Invariant($"accuracy {accuracy:0.0000}")
            : Error is { } error ? Invariant($"mean error {error:G4}")
            : "no finite predictions";
        var rows = On switch
        {
            Training => "of its own training rows",
            HeldOut => "rows that it holds out",
            _ => "evaluation rows",
        };
        var learned = On != Training && LearnedRows > 0 ? Invariant($", of which {LearnedRows} are among its training rows") : string.Empty;
        return Invariant($"{figure} on {Rows} {rows}{learned}");
    }
}
