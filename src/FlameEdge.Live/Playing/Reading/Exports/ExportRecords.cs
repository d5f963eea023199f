using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>The records of a long export. InfluxDB writes several tables into one file, each below a header of its own.</summary>
internal sealed class ExportRecords(string path, CsvSpec spec, CsvForm form, CancellationToken cancellationToken)
{
    private const int MaxLinesAboveHeader = 50;
    private const int MaxColumns = 256;
    private const int MaxSampleRows = 4096;

    private readonly NameList _columns = new(MaxColumns);

    /// <summary>The columns of all headers so far.</summary>
    public IReadOnlyList<string> Columns => _columns.Names;

    /// <summary>Names the parts that a conversion has left out; null if there are none.</summary>
    public string? Warning { get; private set; }

    /// <summary>Returns null if the file does not start with the header of a long export.</summary>
    public static ExportRecords? Find(string path, CsvSpec spec, CancellationToken cancellationToken)
    {
        // A pipe has no length, and can be opened only once.
        if (spec.Header == 0 || JsonRows.IsOne(path) || !File.Exists(path) || new FileInfo(path).Length == 0)
        {
            return null;
        }

        try
        {
            var form = CsvTable.FormOf(DataFolder.Everywhere, path, spec with { Header = 0 });
            var export = new ExportRecords(path, spec, form, cancellationToken);
            return export.Open(export.ReadHeader) is null ? null : export;
        }
        catch (DatasetException)
        {
            return null; // The reader of plain tables reports the fault.
        }
    }

    /// <summary>Rows from all over the file. After this call, <see cref="Columns"/> is complete.</summary>
    public CsvTable Sample()
    {
        List<(int Line, string[] Cells)> rows = [];
        var seen = 0L;
        var step = 1L;
        Read(
            (line, cells) =>
            {
                // Runs of neighbours are kept, because tags often take turns.
                const int Run = 32;
                if (seen++ / Run % step == 0)
                {
                    rows.Add((line, cells));
                }

                if (rows.Count == MaxSampleRows)
                {
                    rows = [.. rows.Where(static (_, at) => at / Run % 2 == 0)];
                    step *= 2;
                }
            }
        );
        return CsvTable.Of(path, Columns, rows, new(Columns, Columns, [], FindNumbers: false), spec);
    }

    /// <summary>Passes on each row's line, and its cells in the order of <see cref="Columns"/>.</summary>
    public void Read(Action<int, string[]> take) =>
        Open(records =>
        {
            var places = ReadHeader(records) ?? [];
            while (records.Read())
            {
                cancellationToken.ThrowIfCancellationRequested();
                if (records.IsBlank() || records[0] is "#group" or "#datatype" or "#default")
                {
                    continue;
                }

                var cells = CellsOf(records);
                if (ExportColumns.IsHeader(cells))
                {
                    places = PlacesOf(cells, records);
                }
                else if (Arranged(cells, places, records) is var row && Array.Exists(row, static cell => cell.Length > 0))
                {
                    take(records.Line, row);
                }
            }

            return places;
        });

    private static string[] CellsOf(CsvRecords records) =>
        [.. Enumerable.Range(0, records.Count).Select(at => ComposedText.Of(records[at].ToString()))];

    private int[]? Open(Func<CsvRecords, int[]?> read) => SourceFile.Read(DataFolder.Everywhere, path, (stream, _) =>
        {
            using var text = CsvText.Open(stream, path, form.Encoding);
            using var records = new CsvRecords(text, form.Separator, path);
            Warning = (stream as ConvertedText)?.Note?.Whole;
            return read(records);
        });

    private int[]? ReadHeader(CsvRecords records)
    {
        while (records.Read() && records.Line <= (spec.Header ?? MaxLinesAboveHeader))
        {
            if (records.Line >= (spec.Header ?? 0) && CellsOf(records) is var cells && ExportColumns.IsHeader(cells))
            {
                return PlacesOf(cells, records);
            }
        }

        return null;
    }

    private int[] PlacesOf(string[] header, CsvRecords records) =>
        header.Where(static name => name.Length > 0).CountBy(static name => name, StringComparer.Ordinal).Any(static name => name.Value > 1)
            ? throw records.Fault(DataText.Of("a column occurs twice in the header; rename one"))
            : Array.ConvertAll(header, name =>
                name.Length == 0
                    ? -1
                    : _columns.PlaceOf(name) ?? throw records.Fault($"the export has more than {MaxColumns} columns; export fewer")
            );

    private string[] Arranged(string[] cells, int[] places, CsvRecords records)
    {
        if (cells.Skip(places.Length).Any(static cell => cell.Length > 0) || places.Skip(cells.Length).Any(static place => place >= 0))
        {
            throw CsvFaults.OtherWidth(records, places.Length);
        }

        var row = new string[Columns.Count];
        Array.Fill(row, string.Empty);
        foreach (var (cell, place) in cells.Zip(places).Where(static pair => pair.Second >= 0))
        {
            row[place] = cell;
        }

        return row;
    }
}
