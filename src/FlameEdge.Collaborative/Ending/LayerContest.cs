namespace FlameEdge.Collaborative.Ending;

/// <summary>Compares the computed and the learned last layer on the same held-out rows. Classes count equally.</summary>
/// <param name="Computed">The mean recall of the computed layer.</param>
/// <param name="Learned">The mean recall of the learned layer.</param>
/// <param name="Error">The standard error of their difference, from the rows that only one of them gets right.</param>
internal sealed record LayerContest(double Computed, double Learned, double Error)
{
    // Rows that follow each other are alike, so the standard error alone would make small differences look clear.
    private const double LeastLead = 0.02;

    /// <summary>True if the learned layer is better by more than two points, and by more than chance explains.</summary>
    public bool IsLearnedBetter => Learned - Computed > Math.Max(LeastLead, 2 * Error);

    /// <summary>Returns the result; null without rows.</summary>
    /// <param name="rows">Each row's class, and whether each layer has named it.</param>
    public static LayerContest? Of(IEnumerable<(int Label, bool Computed, bool Learned)> rows)
    {
        var classes = rows.GroupBy(static row => row.Label).Select(static some => some.ToList()).ToList();
        if (classes.Count == 0)
        {
            return null;
        }

        var variance = classes.Sum(static some => (double)some.Count(static row => row.Computed != row.Learned) / some.Count / some.Count);
        return new(
            classes.Average(static some => some.Average(static row => row.Computed ? 1.0 : 0)),
            classes.Average(static some => some.Average(static row => row.Learned ? 1.0 : 0)),
            Math.Sqrt(variance) / classes.Count
        );
    }
}
