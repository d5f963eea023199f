using FlameEdge.Onnx.Predicting;
using FlameEdge.Topology;

namespace FlameEdge.Predicting;

/// <summary>Names of the columns that a prediction adds to a file.</summary>
internal static class PredictedColumns
{
    /// <summary>
    /// Returns <c>class</c> and <c>confidence</c>, or the name of each measured value, such as <c>power</c> or <c>power in 1h</c>. A name
    /// that the file already has gets the prefix "predicted".
    /// </summary>
    public static IReadOnlyList<string> Beside(IReadOnlyList<string> columns, Predictor predictor)
    {
        var later = predictor.Ahead is { } ahead ? $" in {Durations.Text(ahead)}" : string.Empty;
        IEnumerable<string> names =
            predictor.Labels.Count > 0 ? predictor.Labels.Select(label => label.Column + later) : ["class", "confidence"];
        return [.. names.Concat(predictor.Origin.Limit is null ? [] : ["unusual"]).Select(name => Free(name, columns))];
    }

    private static string Free(string name, IReadOnlyList<string> columns)
    {
        while (columns.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            name = $"predicted {name}";
        }

        return name;
    }
}
