namespace FlameEdge.Telemetry.Finding;

/// <summary>Lists the values in CSV lines. If there is no header, it generates column names.</summary>
internal static class CsvValues
{
    /// <summary>Parses a message; null if the text is not CSV, or if most cells are not values.</summary>
    public static SeenMessage? Of(string text)
    {
        if (text.TrimStart('-').Split(',', 3) is [{ Length: > 0 } whole, { Length: > 0 } part] && (whole + part).All(char.IsAsciiDigit))
        {
            return new("a decimal comma, or two values without names", []);
        }

        var separator = ";\t".FirstOrDefault(mark => text.Contains(mark, StringComparison.Ordinal), ',');
        var all = text.Split('\n', WindowChecks.MaximumSamples + 2, StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var lines = all.Take(SeenValue.MaxCount)
            .Select(line => Array.ConvertAll(line.Split(separator, TelemetryChecks.MaximumFields + 1), static cell => cell.Trim(' ', '"')))
            .ToList();
        if (lines is not [{ Length: <= TelemetryChecks.MaximumFields } first, ..] || lines.Exists(line => line.Length != first.Length))
        {
            return null;
        }

        var hasHead =
            lines.Count > 1
            && Array.TrueForAll(first, static cell => cell is [var start, ..] && char.IsLetter(start))
            && !Array.Exists(first, IsValue)
            && first.Distinct(StringComparer.Ordinal).Count() == first.Length;
        var names = hasHead ? first : NamesOf(first);
        var readings = lines.Skip(hasHead ? 1 : 0).Select(line => names.Zip(line, SeenValue.Of).ToList()).ToList();
        return 2 * lines[^1].Count(IsValue) >= first.Length
            ? new("csv", readings) { FewestReadings = all.Length - (hasHead ? 1 : 0) }
            : null;
    }

    private static bool IsValue(string cell) => ReadingValue.TimeOf(cell) is not null;

    private static string[] NamesOf(string[] cells)
    {
        var time = Array.FindIndex(cells, FieldTrace.MayBeTime);
        var device = Array.FindIndex(cells, static cell => !IsValue(cell) && TopicWords.IsNumbered(cell));
        return
        [
            .. cells.Select(
                (_, column) =>
                    column == time ? "time"
                    : column == device ? "device"
                    : $"column{column + 1}"
            ),
        ];
    }
}
