using System.Buffers;
using System.Globalization;
using System.Text;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>Writes a long export as a plain CSV file. It has the form that the options state for the export, so they fit both.</summary>
internal sealed class WideTable(LongExport export)
{
    private static readonly SearchValues<char> s_special = SearchValues.Create("\",;|\t\r\n");

    // Every row has a cell for each tag, so the table can be this many times as large as the export.
    private const int MaxColumns = 2000;

    private readonly string[] _names = [.. export.Series.Select(static one => one.Name).Distinct(StringComparer.Ordinal)];
    private readonly char _separator = export.Options.Csv.Separator ?? ',';
    private long _held;

    /// <summary>The column of the times.</summary>
    public string Time => Unused(export.Times.Columns[0]);

    /// <summary>The column of the devices; null if the export has one device.</summary>
    public string? Device => export.Series.Any(static one => one.Device.Length > 0) ? Unused("device") : null;

    /// <summary>What was assumed or left out, in the export and in the files that were written.</summary>
    public IEnumerable<string> Notes =>
        _held == 0
            ? export.Notes
            : export.Notes.Append($"{export.Sample.Name}: the tags have different times, so cells repeat their tag's last value: {_held}.");

    /// <summary>Writes the rows of some series.</summary>
    /// <param name="namesDevices">True to write the column <see cref="Device"/>.</param>
    /// <exception cref="StateException">The file cannot be written.</exception>
    public void Write(string path, IEnumerable<ExportSeries> series, bool namesDevices)
    {
        if (_names.Length > MaxColumns)
        {
            throw SourceFile.Fault(export.Sample.Path, $"the export has {_names.Length} tags; export at most {MaxColumns}");
        }

        try
        {
            new FileInfo(path).Directory?.Create();

            // The table is read with the export's settings. The byte-order mark overrides their encoding.
            var utf8 = new UTF8Encoding(encoderShouldEmitUTF8Identifier: export.Options.Csv.Encoding is not null);
            using var file = new StreamWriter(path, append: false, utf8);
            file.Write(new string('\n', (export.Options.Csv.Header ?? 1) - 1));
            WriteLine(file, [Time, namesDevices ? Device : null, .. _names]);
            foreach (var row in RowsOf([.. series]))
            {
                var cells = row.Take();
                var device = row.Device.Length > 0 ? row.Device : RecordingFile.DeviceOf(export.Sample.Path);
                WriteLine(
                    file,
                    [TextOf(row.Time), namesDevices ? device : null, .. _names.Select(name => cells.GetValueOrDefault(name, string.Empty))]
                );
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"{path} cannot be written: {error.Message.TrimEnd('.')}; check the folder's room and rights", error);
        }
    }

    // The caller takes each row's cells before it asks for the next row.
    private IEnumerable<WideRow> RowsOf(HashSet<ExportSeries> series)
    {
        var rows = series
            .GroupBy(static one => one.Device, StringComparer.Ordinal)
            .ToDictionary(static own => own.Key, own => new WideRow([.. own], export.Columns.HasOnlyChanges), StringComparer.Ordinal);
        foreach (var (one, value) in export.Values().Where(value => series.Contains(value.Series)))
        {
            var row = rows[one.Device];
            var cell = one.CellOf(value, export.Options.Csv.DecimalMark ?? '.');
            if (row.Has(one, value.Time, cell))
            {
                continue;
            }

            if (row.EndsBefore(one, value.Time))
            {
                yield return row;
            }

            row.Add(one, value.Time, cell);
        }

        foreach (var row in rows.Values.OrderBy(static row => row.Time))
        {
            yield return row;
            _held += row.Held;
        }
    }

    private string Unused(string name) => _names.Contains(name, StringComparer.OrdinalIgnoreCase) ? Unused($"_{name}") : name;

    private string TextOf(DateTimeOffset time) =>
        export.Times.AreSeconds
            ? (time - DateTimeOffset.UnixEpoch)
                .TotalSeconds.ToString(CultureInfo.InvariantCulture)
                .Replace('.', export.Options.Csv.DecimalMark ?? '.')
            : time.ToString("yyyy-MM-dd'T'HH:mm:ss.FFFFFF", CultureInfo.InvariantCulture)
                + (export.Times.IsLocal && export.Options.Zone is null ? string.Empty : "Z");

    private void WriteLine(StreamWriter file, IEnumerable<string?> cells) =>
        file.Write($"{string.Join(_separator, cells.OfType<string>().Select(Quoted))}\n");

    private string Quoted(string cell) =>
        cell.AsSpan().ContainsAny(s_special) || cell.Contains(_separator, StringComparison.Ordinal) ? CsvRecords.Quoted(cell) : cell;
}
