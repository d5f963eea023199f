using System.Text.Json.Serialization;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Models;

/// <summary>The exact sums of the errors in one measured value. The sums of several workers give the same score in any order.</summary>
/// <param name="Errors">The sums of |predicted − measured|.</param>
/// <param name="FromMean">The sums of |measured − mean of the learned rows|.</param>
/// <param name="FromLast">The sums of |measured − newest known value|; null if no value is ever known.</param>
/// <param name="Measured">The sums of the measured values.</param>
/// <param name="Matrix">Measured against predicted, in bins.</param>
internal sealed record NumberSums(
    ExactMoments Errors,
    ExactMoments FromMean,
    ExactMoments? FromLast,
    ExactMoments Measured,
    [property: JsonConverter(typeof(BinCountsJson))] ConfusionMatrix Matrix
)
{
    /// <summary>Adds the sums of another set of rows.</summary>
    /// <exception cref="ArgumentException">The sums belong to different measured values.</exception>
    public NumberSums Plus(NumberSums other) =>
        new(
            Errors.Plus(other.Errors),
            FromMean.Plus(other.FromMean),
            FromLast is null || other.FromLast is null ? null : FromLast.Plus(other.FromLast),
            Measured.Plus(other.Measured),
            Matrix.Plus(other.Matrix)
        );

    /// <summary>True if each sum covers the given number of rows.</summary>
    public bool AreOf(long rows) =>
        Errors.Count == rows
        && FromMean.Count == rows
        && (FromLast?.Count ?? rows) == rows
        && Measured.Count == rows
        && Matrix.Rows == rows
        && Matrix.Classes.Count == NumberBins.Count;

    /// <summary>Computes the score from the sums.</summary>
    public NumberScore ToScore(NumberLabel label) =>
        new(label.Column, label.Unit, Errors.Count, Errors.Mean, Errors.RootMeanSquare, Measured.ExplainedBut(Errors))
        {
            Mean = ErrorOf(FromMean),
            Last = FromLast is null ? null : ErrorOf(FromLast),
            Matrix = Matrix.Named(NumberBins.NamesOf(label)),
        };

    private static NumberError ErrorOf(ExactMoments errors) => new(errors.Mean, errors.RootMeanSquare);
}
