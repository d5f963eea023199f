using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;

namespace FlameEdge;

/// <summary>What a model predicts for a row.</summary>
/// <param name="Class">
/// The most probable class, a favored rare one, or the choice of thresholds. Null if the model predicts values, or if the class depends
/// on a missing value, an unknown text, or a failed read such as 65535.
/// </param>
/// <param name="Confidence">Its probability, from 0 to 1; 0 without a class.</param>
/// <param name="Values">
/// The measured values by column name, each in its own unit, or NaN if an input is missing or a failed read. Empty if the model
/// predicts classes.
/// </param>
/// <param name="Probabilities">
/// The probability of each class, in the order of <see cref="Classes"/>; empty from models of measured values.
/// </param>
public sealed record Prediction(
    string? Class,
    double Confidence,
    IReadOnlyDictionary<string, double> Values,
    IReadOnlyList<double> Probabilities
)
{
    private static readonly Dictionary<string, double> s_none = [];

    /// <summary>
    /// True if an autoencoder's <c>error</c> in <see cref="Values"/> is above its limit. Null for other models, and without an error
    /// or a limit.
    /// </summary>
    public bool? IsUnusual { get; init; }

    /// <summary>
    /// Where a picture is unusual: the error at each place, as rows from the top, each from the left. The places cover the whole picture,
    /// and the largest value is its <c>error</c>. Null unless the model has learned good parts from patches.
    /// </summary>
    public IReadOnlyList<IReadOnlyList<double>>? Map { get; init; }

    /// <summary>For a window of a recording: the class with the largest sum of confidence in that file. Null for other rows.</summary>
    public string? FileClass { get; init; }

    /// <summary>The names of the classes in <see cref="Probabilities"/>; empty from models of measured values.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>The version of a job that has predicted, such as <c>presses@3fa1c0de</c>. Null unless it is from a fleet.</summary>
    public string? Version { get; init; }

    /// <inheritdoc cref="Models.Description.DataDescription.ClassWeights"/>
    internal IReadOnlyList<float>? Weights { get; init; }

    /// <summary>
    /// A copy that names this class if its probability is at least the threshold, and otherwise the model's choice of the others. A low
    /// threshold finds more rows of a rare fault, and gives more false alarms.
    /// </summary>
    /// <remarks>It replaces earlier thresholds: give several to <see cref="WithThresholds"/>. <see cref="FileClass"/> stays.</remarks>
    /// <param name="name">One of <see cref="Classes"/>.</param>
    /// <param name="threshold">Above 0 and at most 1.</param>
    /// <exception cref="ArgumentException">The model has no such class, or the threshold is out of range.</exception>
    /// <exception cref="InvalidOperationException">The model predicts measured values.</exception>
    public Prediction WithThreshold(string name, double threshold)
    {
        ArgumentNullException.ThrowIfNull(name);
        return With([new(name, threshold)]);
    }

    /// <summary>
    /// As <see cref="WithThreshold"/>, for several classes. If several reach their thresholds, or all classes have one, the class wins
    /// whose probability is the largest multiple of its threshold.
    /// </summary>
    /// <param name="thresholds">By the name of the class; each above 0 and at most 1.</param>
    /// <exception cref="ArgumentException">The model lacks a class, or a threshold is out of range.</exception>
    /// <exception cref="InvalidOperationException">The model predicts measured values.</exception>
    public Prediction WithThresholds(IReadOnlyDictionary<string, double> thresholds)
    {
        ArgumentNullException.ThrowIfNull(thresholds);
        return With(thresholds);
    }

    /// <summary>The prediction for a row of a file.</summary>
    internal static Prediction Of(Predictor predictor, PredictedRow row) =>
        predictor.Labels.Count > 0
            ? OfValues(predictor, [.. row.Values], row.Map.Span)
            : OfClass(row.Prediction, row.Probabilities.Span) with
            {
                FileClass = row.FileClass,
            };

    /// <summary>The prediction of a model of classes.</summary>
    internal static Prediction OfClass(Onnx.Predicting.Prediction found, ReadOnlySpan<float> probabilities)
    {
        var all = new double[probabilities.Length];
        for (var at = 0; at < all.Length; at++)
        {
            all[at] = probabilities[at];
        }

        return new(found.Index < 0 ? null : found.Class, found.Confidence, s_none, all);
    }

    /// <summary>The prediction of a model of measured values.</summary>
    internal static Prediction OfValues(Predictor predictor, ReadOnlySpan<float> values, ReadOnlySpan<float> map = default)
    {
        var named = new Dictionary<string, double>(values.Length, StringComparer.Ordinal);
        for (var at = 0; at < values.Length; at++)
        {
            named.Add(predictor.Labels[at].Column, values[at]);
        }

        return new(null, 0, named, [])
        {
            IsUnusual = predictor.IsUnusual(values[0]),
            Map = map.IsEmpty ? null : [.. map.ToArray().Select(static error => (double)error).Chunk(predictor.MapShape[1])],
        };
    }

    private static ArgumentException Refusal(string problem, string parameter) => new(problem, parameter);

    private Prediction With(IEnumerable<KeyValuePair<string, double>> thresholds)
    {
        if (Classes.Count == 0 || Classes.Count != Probabilities.Count)
        {
            throw new InvalidOperationException("A threshold needs a probability for each of Classes. For measured values, compare Values");
        }

        var found = ClassThresholds
            .Of(Classes, Weights, thresholds, static problem => Refusal(problem, nameof(thresholds)))
            .Choose([.. Probabilities.Select(static probability => (float)probability)]);
        return this with { Class = found.Index < 0 ? null : found.Class, Confidence = found.Confidence };
    }
}
