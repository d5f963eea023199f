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
            [.. columns.Numbers.Select(column => Calendar(description, column, row) ?? Number(column, Find(column, row)))],
            [.. columns.Texts.Select(column => (string[])[Text(description, column, Find(column, row))])]
        );
    }

    // Null if the input is no part of the calendar, or the row gives it as a number.
    private static float? Calendar(DataDescription description, string input, IReadOnlyDictionary<string, object?> row)
    {
        if (
            input is not (CalendarFeatures.Hour or CalendarFeatures.Weekday)
            || !description.Features.Any(feature => feature.IsCalendar && feature.Input == input)
        )
        {
            return null;
        }

        if (KeyOf(input, row) is { } own)
        {
            // .NET counts the days from Sunday.
            return row[own] is DayOfWeek day ? ((int)day + 6) % 7 : null;
        }

        var column = description.Time is [var only] ? only : "time";
        var time = (KeyOf(column, row) is { } key ? row[key] : null) switch
        {
            DateTime written => written,
            DateTimeOffset written => written.DateTime,
            string
            and [_, _, _, _, '-', _, _, '-', ..]
            and var text
                when DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var written) =>
                written.DateTime,
            _ => throw new ArgumentException(
                $"The model needs '{input}'. Give '{column}' as a DateTime, a DateTimeOffset or a text like 2025-01-31 14:05",
                nameof(row)
            ),
        };
        return (float)CalendarFeatures.ValueOf(input, (time - DateTime.UnixEpoch).TotalSeconds);
    }

    private static object? Find(string column, IReadOnlyDictionary<string, object?> row) =>
        KeyOf(column, row) is { } key
            ? row[key]
            : throw new ArgumentException($"The row has no '{column}'. Give null where the value is not known", nameof(row));

    private static string? KeyOf(string column, IReadOnlyDictionary<string, object?> row)
    {
        if (row.ContainsKey(column))
        {
            return column;
        }

        // As in files, a name may differ in case or Unicode form if only one column matches.
        string[] names = [.. row.Keys];
        return ColumnPlaces.Of([column], Array.ConvertAll(names, static name => name.Trim())) is [>= 0 and var place] ? names[place] : null;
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
