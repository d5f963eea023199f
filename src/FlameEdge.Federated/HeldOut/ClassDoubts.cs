using System.Globalization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.HeldOut;

/// <summary>
/// Builds warnings about a model from the scores of its classes. Each warning stays short, however many classes there are.
/// </summary>
internal static class ClassDoubts
{
    /// <summary>
    /// The minimum number of scored rows for judging a class. A model with a recall of 0.5 misses all five in 3 % of the runs.
    /// </summary>
    public const int MinRows = 5;

    // A model is useless if its mean recall is within this margin of guessing.
    private const double Margin = 0.05;

    // A tolerance for rounding errors in the sum of recalls.
    private const double Rounding = 1e-9;
    private const int LongestName = 30;
    private const string WindowHint = ". If the rows are samples of a signal, add window: { samples: 256 }.";

    /// <summary>Names the classes that the model never finds; null if there is none.</summary>
    public static string? NeverFound(ConfusionMatrix matrix) =>
        Listed("the model never finds", matrix.Classes.Where(static one => one is { Rows: >= MinRows, Right: 0 }));

    /// <summary>Warns if the model misses most rows of the classes that no table shows; else null.</summary>
    public static string? MissesPooled(ConfusionMatrix matrix) =>
        matrix.Pooled is (>= MinRows and var rows, var right) && right * 2 < rows
            ? $"the model finds only {right} of the {rows} scored rows of small classes"
            : null;

    /// <summary>Names the classes with too few scored rows; null if there is none.</summary>
    /// <param name="data">The description of the training data; null if it is not known.</param>
    public static string? HardlyScored(ConfusionMatrix matrix, DescribedData? data)
    {
        // Numeric labels may leave gaps, such as 0 below the labels 1 and 2. A gap is not a class.
        var labels = data?.Datasets.Values.SelectMany(static dataset => dataset.Classes.Keys).ToHashSet(StringComparer.Ordinal) ?? [];
        var named = data?.Description is { Labels: LabelKind.Names } description ? description.Classes.Count : 0;
        var classes = matrix.Classes.Where((one, index) => one.Rows + one.Predicted > 0 || index < named || labels.Contains(one.Name));
        var what = matrix.Pooled.Rows > 0 ? "gateways show too few scored rows to judge" : "too few rows were scored to judge";
        return Listed(what, classes.Where(static one => one.Rows < MinRows));
    }

    /// <summary>Warns of a model that is hardly better than guessing; null for a better model, or if only one class was scored.</summary>
    /// <param name="mayBeSamples">True if the rows may be samples of a signal, from which windows could be made.</param>
    public static string? Guessing(ConfusionMatrix matrix, bool mayBeSamples)
    {
        double[] recalls = [.. matrix.Classes.Select(static one => one.Recall).OfType<double>()];
        if (recalls.Length < 2)
        {
            return null;
        }

        var recall = recalls.Average();
        var chance = 1.0 / recalls.Length;
        if (recall > chance + Margin + Rounding)
        {
            return null;
        }

        var better = recall > chance + Rounding ? "hardly better" : "no better";
        var figures = string.Create(CultureInfo.InvariantCulture, $"its mean recall is {recall:0.00#}, and guessing gives {chance:0.00#}");
        return $"the model is {better} than the most frequent class: {figures}{(mayBeSamples ? WindowHint : string.Empty)}";
    }

    private static string? Listed(string what, IEnumerable<ClassScore> classes)
    {
        var all = classes.OrderByDescending(static one => one.Rows).ToList();
        var names = all.Select(static one =>
            $"'{RetainedForm.Cut(one.Name, LongestName)}' ({one.Rows} {(one.Rows == 1 ? "row" : "rows")})"
        );
        return all.Count == 0 ? null : $"{what} {ShortList.Of(names, most: 3)}";
    }
}
