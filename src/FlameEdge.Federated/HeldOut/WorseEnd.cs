using System.Globalization;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.HeldOut;

/// <summary>Warns of a run that ends with a worse model than it started from.</summary>
internal static class WorseEnd
{
    // The two scores count as independent. On the same rows they are not, so chance gives a warning in fewer than 2.3 % of the runs.
    private const double StandardErrors = 2;

    // If the numbers of rows differ by more than this share, other gateways have scored the two models.
    private const double OtherRows = 0.1;
    private const string Worse = "the run ends worse than it began";
    private const string Remedy = "keep the former model, and check the labels or lower training.learningRate";
    private const string RemedyOfSolved = "keep the former model, and check the new rows and their labels";

    /// <summary>The warning; null if the last model is not worse beyond chance, or if the scores cannot be compared.</summary>
    public static string? Of(StartScore? start, RoundResult last, bool isSolved = false)
    {
        if (start is not { Rows: > 0 } || last.EvaluationRows is not { } rows || Math.Abs(rows - start.Rows) > OtherRows * start.Rows)
        {
            return null;
        }

        var remedy = isSolved ? RemedyOfSolved : Remedy;
        if (start.Accuracy is { } before && last.Accuracy is { } after)
        {
            var both = (before + after) / 2;
            return IsBeyondChance(before - after, 2 * both * (1 - both), rows)
                ? string.Create(CultureInfo.InvariantCulture, $"{Worse}, with accuracy {after:0.00#} after {before:0.00#}: {remedy}")
                : null;
        }

        return (start.Numbers ?? [])
            .Zip(NumberSummary.Brief(last.Numbers ?? []))
            .Where(pair => IsBeyondChance(pair.Second.Mae - pair.First.Mae, VarianceOf(pair.First) + VarianceOf(pair.Second), rows))
            .Select(pair => $"{Worse}, with {pair.Second} after {pair.First.Error}: {remedy}")
            .FirstOrDefault();
    }

    private static bool IsBeyondChance(double loss, double variance, int rows) => loss > StandardErrors * Math.Sqrt(variance / rows);

    // The variance of a row's absolute error.
    private static double VarianceOf(NumberScore score) => Math.Max(0, (score.Rmse * score.Rmse) - (score.Mae * score.Mae));
}
