using System.Buffers.Text;
using System.Text;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>Reads CSV messages: a line for each sample, its values separated by commas, semicolons or tabs. Lines that follow each other under one label stay together.</summary>
/// <param name="settings">What is read.</param>
/// <param name="fields">The fields in order; null for one that has a topic of its own.</param>
internal sealed class CsvPayload(TelemetrySettings settings, IReadOnlyList<string?> fields)
{
    private readonly int[] columns = [.. fields.Select(field => field is null ? -1 : settings.Columns.IndexOf(field))];
    private readonly int time = settings.TimeField is { } name ? settings.Columns.IndexOf(name) : -1;
    private readonly int label = settings.ClassField is { } name ? settings.Columns.IndexOf(name) : -1;

    /// <summary>The samples; none where a line cannot be read, since the next may be cut at another place.</summary>
    public IReadOnlyList<TelemetrySamples> Read(ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var rows = new List<Row>();
        for (var number = 1; payload.Length > 0; number++)
        {
            var end = payload.IndexOf((byte)'\n');
            var line = (end < 0 ? payload : payload[..end]).TrimEnd("\r"u8);
            payload = end < 0 ? [] : payload[(end + 1)..];
            if (line.Trim(" \t"u8).Length == 0 || (number == 1 && IsHead(line)))
            {
                continue;
            }

            if (rows.Count == PayloadReader.MostSamples)
            {
                faults.Add(string.Empty, static () => $"a message holds more than {PayloadReader.MostSamples} lines; send them in several messages");
                return [];
            }

            if (ReadLine(line, number, faults) is not { } row)
            {
                return [];
            }

            rows.Add(row);
        }

        return [.. Grouped(rows)];
    }

    private IEnumerable<TelemetrySamples> Grouped(List<Row> rows)
    {
        for (var (start, end) = (0, 0); start < rows.Count; start = end)
        {
            while (end < rows.Count && rows[end].Label == rows[start].Label)
            {
                end++;
            }

            var group = rows[start..end];
            yield return new(rows[start].Seconds, [.. columns.Select((_, field) => group.ConvertAll(row => row.Values[field]).ToArray())], rows[start].Label);
        }
    }

    // Columns that are not read may hold any text.
    private Row? ReadLine(ReadOnlySpan<byte> line, int number, PayloadFaults faults)
    {
        if (SeparatorOf(line) is not { } separator)
        {
            var shown = ReceivedText.Quote(line);
            faults.Add(string.Empty, () => $"line {number} of a message is {shown}, but 'columns' names {settings.Columns.Count}: {ReceivedText.List(settings.Columns)}. Separate as many values with commas, or correct 'columns'");
            return null;
        }

        var row = new Row(new double[columns.Length]);
        Array.Fill(row.Values, double.NaN);
        var column = 0;
        foreach (var part in line.Split(separator))
        {
            var cell = line[part].Trim(" \t"u8);
            if ((column == time && !TryReadTime(cell, number, row, faults)) || !TryReadValues(cell, column, number, row, faults))
            {
                return null;
            }

            if (column == label && Encoding.UTF8.GetString(cell).Trim('"') is { Length: > 0 } text)
            {
                row.Label = text;
            }

            column++;
        }

        return row;
    }

    // The one that makes as many cells as there are columns; one at the end makes an empty cell more. Commas come last: beside another separator they are decimal.
    private byte? SeparatorOf(ReadOnlySpan<byte> line)
    {
        foreach (var separator in ";\t,"u8)
        {
            var count = line.Count(separator) + 1;
            var isLast = line.TrimEnd((byte)' ')[^1] == separator;
            if ((count > 1 || separator == ',') && (count == settings.Columns.Count || (isLast && count == settings.Columns.Count + 1)))
            {
                return separator;
            }
        }

        return null;
    }

    private bool TryReadValues(ReadOnlySpan<byte> cell, int column, int number, Row row, PayloadFaults faults)
    {
        for (var field = 0; field < columns.Length; field++)
        {
            if (columns[field] != column)
            {
                continue;
            }

            if (NumberIn(cell) is not { } value)
            {
                var shown = ReceivedText.Quote(cell);
                faults.Add(fields[field]!, () => $"field '{settings.Columns[column]}' holds {shown} in line {number} of a message, which is no number; write a decimal point, and nothing for a missing value"); // not null: it has a column
                return false;
            }

            row.Values[field] = value;
        }

        return true;
    }

    private bool TryReadTime(ReadOnlySpan<byte> cell, int number, Row row, PayloadFaults faults)
    {
        var seconds = NumberIn(cell) is { } value ? value * settings.TimeUnitSeconds : ReadingValue.SecondsOf(Encoding.UTF8.GetString(cell).Trim('"'), settings.TimeUnitSeconds);
        if (seconds is null)
        {
            var shown = ReceivedText.Quote(cell);
            faults.Add(settings.TimeField!, () => $"the time '{settings.TimeField}' is {shown} in line {number} of a message; send a number, or ISO 8601 such as 2026-01-05T08:00:11Z"); // not null: it has a column
            return false;
        }

        row.Seconds = double.IsNaN(seconds.Value) ? null : seconds;
        return true;
    }

    private static double? NumberIn(ReadOnlySpan<byte> cell) => Utf8Parser.TryParse(cell, out double value, out var used) && used == cell.Length && Math.Abs(value) <= float.MaxValue
        ? value
        : ReadingValue.Of(Encoding.UTF8.GetString(cell).Trim('"'));

    // Some loggers repeat the names of the columns in every message.
    private bool IsHead(ReadOnlySpan<byte> line) =>
        line is [not ((>= (byte)'0' and <= (byte)'9') or (byte)'-'), ..] && Encoding.UTF8.GetString(line).TrimEnd(' ', ',', ';', '\t').Split(',', ';', '\t').Select(static name => name.Trim(' ', '"')).SequenceEqual(settings.Columns, StringComparer.OrdinalIgnoreCase);

    private sealed record Row(double[] Values)
    {
        public double? Seconds { get; set; }

        public string? Label { get; set; }
    }
}
