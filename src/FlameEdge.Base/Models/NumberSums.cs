using System.Text.Json.Serialization;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>The exact sums of the errors in one measured value. The sums of several workers give the same score in any order.</summary>
/// <param name="Errors">The sums of |predicted − measured|.</param>
/// <param name="FromMean">The sums of |measured − mean of the learned rows|.</param>
/// <param name="FromLast">The sums of |measured − newest known value|; null if no value is ever known.</param>
/// <param name="Measured">The sums of the measured values.</param>
/// <param name="Matrix">Measured against predicted, in bins; null for an autoencoder.</param>
internal sealed record NumberSums(
    ExactMoments Errors,
    ExactMoments FromMean,
    ExactMoments? FromLast,
    ExactMoments Measured,
    [property: JsonConverter(typeof(BinCountsJson))] ConfusionMatrix? Matrix
)
{
    /// <summary>The rows by their error, for an autoencoder; otherwise null.</summary>
    public ErrorSpread? Spread { get; init; }

    /// <summary>The sums for last week's value; null if no row has one.</summary>
    public WeekSums? Week { get; init; }

    /// <summary>True for the errors of good parts from patches. No simpler model gives such errors, so they have no baseline.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool AreOfPatches { get; init; }

    /// <summary>The score of each label. Many labels have no matrices, which every checkpoint would have to store.</summary>
    public static IReadOnlyList<NumberScore> ScoresOf(IReadOnlyList<NumberSums> sums, IReadOnlyList<NumberLabel> labels) =>
        [
            .. sums.Zip(labels, (one, label) =>
                (labels.Count > LabelSpec.FewCount && !label.IsClass ? one with { Matrix = null } : one).ToScore(label)
            ),
        ];

    /// <summary>Adds the sums of another set of rows.</summary>
    /// <exception cref="ArgumentException">The sums belong to different measured values.</exception>
    public NumberSums Plus(NumberSums other) =>
        new(
            Errors.Plus(other.Errors),
            FromMean.Plus(other.FromMean),
            FromLast is null || other.FromLast is null ? null : FromLast.Plus(other.FromLast),
            Measured.Plus(other.Measured),
            other.Matrix is null ? null : Matrix?.Plus(other.Matrix)
        )
        {
            Spread = other.Spread is null ? null : Spread?.Plus(other.Spread),
            Week = WeekSums.Plus(Week, other.Week),
            AreOfPatches = AreOfPatches && other.AreOfPatches,
        };

    /// <summary>True if each sum covers the given number of rows. The bins may leave some out.</summary>
    public bool AreOf(long rows) =>
        Errors.Count == rows
        && FromMean.Count == rows
        && (FromLast?.Count ?? rows) == rows
        && Measured.Count == rows
        && Week?.AreWithin(rows) != false
        && (
            Matrix is null ? Spread?.IsOf(rows) == true : Spread is null && Matrix.Rows <= rows && Matrix.Classes.Count == NumberBins.Count
        );

    /// <summary>Computes the score from the sums.</summary>
    public NumberScore ToScore(NumberLabel label)
    {
        var score = new NumberScore(label.Column, label.Unit, Errors.Count, Errors.Mean, Errors.RootMeanSquare, R2: null)
        {
            Mean = ErrorOf(FromMean),
            Last = FromLast is null ? null : ErrorOf(FromLast),
            LastWeek = Week?.ToScore(),
        };
        if (AreOfPatches && Spread is not null)
        {
            return new(NumberScore.Patch, Errors.Count, Errors.Mean, Errors.RootMeanSquare) { Limit = Spread.Limit(), Spread = Spread };
        }

        if (Spread is not null)
        {
            return score with
            {
                R2 = FromMean.Mean > 0 ? 1 - (Errors.Mean / FromMean.Mean) : null,
                Limit = Spread.Limit(),
                Spread = Spread,
            };
        }

        if (label.IsClass && Matrix?.Classes[NumberBins.Of(1)] is { } found)
        {
            var rarer = (double)Math.Min(found.Rows, Errors.Count - found.Rows) / Math.Max(1, Errors.Count);
            return score with { Mean = new(rarer, Math.Sqrt(rarer)), Class = found with { Name = label.Column } };
        }

        return score with
        {
            R2 = Measured.ExplainedBut(Errors),
            Matrix = Matrix?.Named(NumberBins.NamesOf(label.ForScores())),
        };
    }

    private static NumberError ErrorOf(ExactMoments errors) => new(errors.Mean, errors.RootMeanSquare);
}
