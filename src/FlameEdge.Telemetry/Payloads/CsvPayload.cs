using System.Buffers.Text;
using System.Runtime.InteropServices;
using System.Text;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads CSV messages: a line for each sample, its values separated by commas, semicolons or tabs.</summary>
/// <remarks>Consecutive lines with the same device and label form one reading.</remarks>
internal sealed class CsvPayload(TelemetrySettings settings, SampleMaker maker) : IPayloadFormat
{
    private readonly int[] _device = [.. settings.DeviceFields.Select(field => settings.Columns.IndexOf(field))];
    private readonly int[] _columns = [.. maker.Fields.Select(field => field is null ? -1 : settings.Columns.IndexOf(field))];
    private readonly int _time = settings.TimeField is { } name ? settings.Columns.IndexOf(name) : -1;
    private readonly int _mark = settings.QualityField is { } name ? settings.Columns.IndexOf(name) : -1;
    private readonly int _label = settings.ClassField is { } name ? settings.Columns.IndexOf(name) : -1;

    /// <summary>
    /// Reads the samples. Returns none if any line is unreadable, because the next lines may be split at the wrong places.
    /// </summary>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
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

            if (rows.Count == PayloadReader.MaxSamples)
            {
                faults.Add(string.Empty, static () =>
                    $"a message holds more than {PayloadReader.MaxSamples} lines; send them in several messages"
                );
                return [];
            }

            if (ReadLine(topic, line, number, faults) is not { } row)
            {
                return [];
            }

            rows.Add(row);
        }

        if (rows.Count == 0)
        {
            faults.Add(string.Empty, static () => "a message has only the names of the columns; send a line of values with them");
        }

        var samples = new List<TelemetrySamples>(1);
        foreach (var reading in Grouped(rows))
        {
            if (maker.Make(topic, reading, static () => [], faults) is { } found)
            {
                samples.Add(found);
            }
        }

        return samples;
    }

    private IEnumerable<Reading> Grouped(List<Row> rows)
    {
        for (var (start, end) = (0, 0); start < rows.Count; start = end)
        {
            while (end < rows.Count && rows[end].Label == rows[start].Label && rows[end].Device == rows[start].Device)
            {
                end++;
            }

            yield return ReadingOf(CollectionsMarshal.AsSpan(rows)[start..end]);
        }
    }

    private Reading ReadingOf(ReadOnlySpan<Row> rows)
    {
        var reading = new Reading(_columns.Length)
        {
            Device = rows[0].Device,
            Time = rows[0].Time,
            Label = rows[0].Label,
        };
        for (var field = 0; field < _columns.Length; field++)
        {
            var values = reading.Values[field] = _columns[field] < 0 ? null : new double[rows.Length];
            for (var row = 0; values is not null && row < rows.Length; row++)
            {
                values[row] = rows[row].Values[field];
            }
        }

        foreach (var row in rows)
        {
            reading.HasBadMark |= row.IsBad;
            for (var index = 0; index < row.Unreadable?.Count; index++)
            {
                reading.NoteUnreadable(row.Unreadable[index].Field, row.Unreadable[index].Why);
            }
        }

        return reading;
    }

    // Columns that are not read may hold any text.
    private Row? ReadLine(string topic, ReadOnlySpan<byte> line, int number, PayloadFaults faults)
    {
        if (SeparatorOf(line) is not { } separator)
        {
            var shown = ReceivedText.Quote(line);
            faults.Add(string.Empty, () =>
                $"line {number} of a message is {shown}, but 'columns' names {settings.Columns.Count}: "
                + $"{ReceivedText.List(settings.Columns)}. Separate as many values with commas, or correct 'columns'"
            );
            return null;
        }

        var row = new Row(new double[_columns.Length], _device.Length == 0 ? [] : new string?[_device.Length]);
        Array.Fill(row.Values, double.NaN);
        var column = 0;
        foreach (var part in line.Split(separator))
        {
            var cell = line[part].Trim(" \t"u8);
            if (column == _time && !TryReadTime(cell, number, row, faults))
            {
                return null;
            }

            ReadValues(cell, column, number, row);
            if (Array.IndexOf(_device, column) is >= 0 and var place)
            {
                row.DeviceParts[place] = Encoding.UTF8.GetString(cell).Trim('"');
            }

            if (column == _label && Encoding.UTF8.GetString(cell).Trim('"') is { Length: > 0 } text)
            {
                row.Label = text;
            }

            if (column == _mark)
            {
                row.IsBad = maker.Marks.IsBad(QualityMarks.Of(settings.Columns[column], Encoding.UTF8.GetString(cell).Trim('"')));
            }

            column++;
        }

        if (row.IsBad)
        {
            Array.Fill(row.Values, double.NaN);
            row.Unreadable = null;
        }

        return IsUsable(topic, row, faults) ? row : null;
    }

    private bool IsUsable(string topic, Row row, PayloadFaults faults)
    {
        if (_device.Length > 0 && (row.Device = maker.Devices.Of(topic, place => row.DeviceParts[place], static () => [], faults)) is null)
        {
            return false;
        }

        // A line with text and no number was probably split at the wrong places.
        if (row.Unreadable is null || !Array.TrueForAll(row.Values, double.IsNaN))
        {
            return true;
        }

        maker.Make(topic, ReadingOf([row]), static () => [], faults);
        return false;
    }

    // Finds the separator that gives one cell for each column. A separator at the end of the line adds an empty cell. Commas are tried
    // last, because next to another separator they are decimal marks.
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

    private void ReadValues(ReadOnlySpan<byte> cell, int column, int number, Row row)
    {
        for (var field = 0; field < _columns.Length; field++)
        {
            if (_columns[field] != column)
            {
                continue;
            }

            if ((maker.States.Has(field) ? maker.States.CodeOf(Encoding.UTF8.GetString(cell)) : NumberIn(cell)) is { } value)
            {
                row.Values[field] = value;
                continue;
            }

            var why =
                $"field '{settings.Columns[column]}' holds {ReceivedText.Quote(cell)} in line {number} of a message, "
                + "which is not a number; write a decimal point, and nothing for a missing value";
            row.Unreadable ??= [];
            row.Unreadable.Add((field, why));
        }
    }

    private bool TryReadTime(ReadOnlySpan<byte> cell, int number, Row row, PayloadFaults faults)
    {
        if ((ReadingValue.TimeOf(NumberIn(cell)) ?? ReadingValue.TimeOf(Encoding.UTF8.GetString(cell).Trim('"'))) is not { } found)
        {
            var name = settings.Columns[_time];
            var why = $"the time '{name}' is {ReceivedText.Quote(cell)} in line {number} of a message; {ReadingValue.TimeRemedy}";
            faults.Add(name, () => why);
            return false;
        }

        row.Time = double.IsNaN(found.Value) ? null : found;
        return true;
    }

    private static double? NumberIn(ReadOnlySpan<byte> cell) =>
        Utf8Parser.TryParse(cell, out double value, out var used) && used == cell.Length && Math.Abs(value) <= float.MaxValue
            ? value
            : ReadingValue.Of(Encoding.UTF8.GetString(cell).Trim('"'));

    // Some loggers repeat the names of the columns in every message.
    private bool IsHead(ReadOnlySpan<byte> line) =>
        line is [not ((>= (byte)'0' and <= (byte)'9') or (byte)'-'), ..]
        && Encoding
            .UTF8.GetString(line)
            .TrimEnd(' ', ',', ';', '\t')
            .Split(',', ';', '\t')
            .Select(static name => name.Trim(' ', '"'))
            .SequenceEqual(settings.Columns, StringComparer.OrdinalIgnoreCase);

    private sealed record Row(double[] Values, string?[] DeviceParts)
    {
        public ReadingTime? Time { get; set; }

        public string? Device { get; set; }

        public List<(int Field, string Why)>? Unreadable { get; set; }

        public string? Label { get; set; }

        public bool IsBad { get; set; }
    }
}
