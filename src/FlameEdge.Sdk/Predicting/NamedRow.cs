using System.Globalization;
using FlameEdge.Models.Description;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Predicting;

/// <summary>Converts a row that a program gives as values by column name.</summary>
internal static class NamedRow
{
    /// <summary>Converts the row to the form that a model takes.</summary>
    /// <exception cref="ArgumentException">A column is missing, or holds another kind of value than the model learned from.</exception>
    public static MeasuredRows Of(DataDescription description, IReadOnlyDictionary<string, object?> row)
    {
        var columns = MeasuredColumns.Of(description);
        return new(
            1,
            [.. columns.Numbers.Select(column => Number(column, Find(column, row)))],
            [.. columns.Texts.Select(column => (string[])[Text(description, column, Find(column, row))])]
        );
    }

    private static object? Find(string column, IReadOnlyDictionary<string, object?> row)
    {
        if (row.TryGetValue(column, out var value))
        {
            return value;
        }

        // As in files, a name may differ in case or Unicode form if only one column matches.
        string[] names = [.. row.Keys];
        return ColumnPlaces.Of([column], Array.ConvertAll(names, static name => name.Trim())) is [>= 0 and var place]
            ? row[names[place]]
            : throw new ArgumentException($"The row has no '{column}'. Give null where the value is not known", nameof(row));
    }

    private static float Number(string column, object? value)
    {
        try
        {
            return value is null or "" ? float.NaN : (float)Convert.ToDouble(value, CultureInfo.InvariantCulture);
        }
        catch (Exception error) when (error is FormatException or InvalidCastException or OverflowException)
        {
            throw new ArgumentException(
                $"'{column}' is \"{value}\", but the model learned from numbers. Give a number, or null where it is not known",
                nameof(value),
                error
            );
        }
    }

    private static string Text(DataDescription description, string column, object? value)
    {
        var text = Convert.ToString(value, CultureInfo.InvariantCulture)?.Trim() ?? string.Empty;

        // Compass points may be in lower case.
        var features = description.Features.Where(feature => feature.Input == column).ToList();
        if (features.TrueForAll(static feature => feature.Kind == "compass"))
        {
            return text.ToUpperInvariant();
        }

        var known = features.SelectMany(static feature => feature.Values ?? []).ToList();
        return known.Contains(text) ? text : known.Find(other => ComposedText.Of(other) == ComposedText.Of(text)) ?? text;
    }
}
