using FlameEdge.Data.Code;
using FlameEdge.Data.Csv.Times;
using FlameEdge.Data.Csv.Windows;
using FlameEdge.Data.Vibration;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Loading;

/// <summary>Opens a source of any format as a table of rows. It caches what it reads or generates. Thread-safe.</summary>
/// <param name="fetched">Holds the rows of a program's code, which cannot be read again if the cache evicts them.</param>
internal sealed class SourceTables(SharedCache cache, FetchedSources fetched)
{
    private static readonly string[] s_formats = ["csv", "idx", "vibration", .. SampleFormats.All];

    /// <summary>The cache of the sources. Figures that are computed from them share its memory.</summary>
    public SharedCache Cache => cache;

    /// <summary>The rows that a program's code has given.</summary>
    public FetchedSources Fetched => fetched;

    /// <summary>Opens a source, and cuts it into windows if it asks for them.</summary>
    public RowTable Open(SourceSpec source, SignalCuts cuts)
    {
        if (source.Format != "csv")
        {
            return OpenReleased(source, cuts.Column);
        }

        return source.Window is { } window ? WindowTable.Of(Windows(source, window, cuts), source.Scale)
            : source.NeedsTime ? TimedRowsOf(source, cuts)
            : RowsOf(source, cuts);
    }

    /// <summary>Some columns of one path of a csv source.</summary>
    public Data.Csv.CsvTable TableOf(SourceSpec source, string path, Data.Csv.CsvColumns columns) =>
        source.Code is null ? ReadCsv(source.Folder, path, columns, source.Csv) : ReadCode(source, path, columns, source.Csv);

    /// <summary>Opens a source by the rules of version 6f28c15. Only CSV files have other rules in <see cref="Open"/>.</summary>
    public RowTable OpenReleased(SourceSpec source, string? partColumn) =>
        Checked(source).Format switch
        {
            "csv" when source.Code is not null => Open(source, new SignalCuts(partColumn)),
            "csv" => Data.Released.CsvRows.Open(source, partColumn, (path, columns) => ReadReleasedCsv(source.Folder, path, columns)),
            "idx" => IdxRows.Open(source, path => ReadIdx(source.Folder, path)),
            "vibration" => VibrationRows.Open(source, GenerateSite),
            _ when source.HasSamples => SampleSources.Open(source, cache),
            _ when source.Own is { } own => FetchedSources.IsOfCode(source) ? fetched.Of<RowTable>(source) : ReadOwn(own, source),
            _ => throw new DatasetException(
                $"there is no source format '{PlainText.Short(source.Format)}'{FaultText.Hint(source.Format, s_formats)}"
            ),
        };

    private Data.Csv.CsvRows RowsOf(SourceSpec source, SignalCuts cuts) =>
        Data.Csv.CsvRows.Open(
            Checked(source),
            cuts.Column,
            (path, columns, _) => TableOf(source, path, columns),
            (timed, table) => Order(timed, table, cuts.Column)
        );

    // The datasets of a forecast share the partners of its rows. The rows keep the tables in memory, so the cache counts both.
    private Data.Csv.CsvRows TimedRowsOf(SourceSpec source, SignalCuts cuts)
    {
        var rows = cache.Get($"rows {KeyOf(source, cuts)}", () => RowsOf(source, cuts), static made => made.Bytes);
        HoldTables(rows);
        return rows;
    }

    // The parts of a file share its windows, which keep the tables in memory too.
    private SourceWindows Windows(SourceSpec source, WindowSpec window, SignalCuts cuts)
    {
        var windows = cache.Get(
            $"windows {KeyOf(source, cuts)}",
            () => new SourceWindows(source, window, RowsOf(source, cuts), cuts),
            static made => made.Bytes + made.Rows.Bytes
        );
        HoldTables(windows.Rows);
        ReadingBudget.Current.Hold(windows.Rows.Name, "windows", windows.Bytes);
        return windows;
    }

    // The parts of a file share its sorted rows. The key identifies the table, because the file may have changed since it was read.
    private TimedFile Order(SourceSpec source, Data.Csv.CsvTable table, string? partColumn)
    {
        ReadingBudget.Current.Hold(table.Path, "order", (long)table.Count * (sizeof(long) + ReadingBudget.RowBytes));
        var key = $"order {table.Reading} {partColumn} {SourceKey.Of(source with { Paths = [] })}";
        return Cached(key, table.Path, () => TimedFile.Of(source, table, partColumn), static file => file.Bytes, "order");
    }

    private static SourceSpec Checked(SourceSpec source) =>
        double.IsFinite(source.Scale) ? source : throw new DatasetException($"the scale {source.Scale} is not valid; give a finite number");

    private Data.Csv.CsvTable ReadCsv(DataFolder folder, string path, Data.Csv.CsvColumns columns, CsvSpec spec)
    {
        var key = $"tables {columns.Rules.Key} {Data.Csv.CsvTable.KeyOf(spec)} {SourceFile.Stamp(folder, path)}";
        var tables = cache.Get(key, () => new Data.Csv.FileTables(folder, path, spec), static file => file.Bytes);
        var table = tables.Of(columns, cache.MostBytes);
        cache.Get(key, () => tables, static file => file.Bytes); // The cache must count the new columns.
        ReadingBudget.Current.Hold(path, "table", table.Bytes);
        return table;
    }

    private Data.Csv.CsvTable ReadCode(SourceSpec source, string name, Data.Csv.CsvColumns columns, CsvSpec spec)
    {
        var part = source.Code?.Parts.FirstOrDefault(one => one.Name == name);
        var rows = fetched.Of<CopiedRows>(part is null ? source : source with { Code = part });
        return Cached(
            $"table {columns.Key} {Data.Csv.CsvTable.KeyOf(spec)} code|{name}",
            name,
            () => rows.Read(columns, spec),
            table => table.Bytes
        );
    }

    private Data.Released.CsvTable ReadReleasedCsv(DataFolder folder, string path, Data.Released.CsvColumns columns) =>
        Cached(
            $"csv {columns.Key} {SourceFile.Stamp(folder, path)}",
            path,
            () => Data.Released.CsvTable.Read(folder, path, columns),
            table => table.Bytes
        );

    private IdxFile ReadIdx(DataFolder folder, string path) =>
        Cached($"idx {SourceFile.Stamp(folder, path)}", path, () => IdxFile.Read(folder, path), file => file.Bytes.Length);

    // Parts of one dataset share one reading. A folder is read each time, because a change of a file in it cannot be detected.
    private RowTable ReadOwn(OwnKind kind, SourceSpec source) =>
        source.Paths.Append(source.LabelsPath).OfType<string>().All(File.Exists)
            ? cache.Get(KeyOf(kind, source), () => OwnRows.Open(kind, source), BytesOf)
            : OwnRows.Open(kind, source);

    // Cached by site, so that the pooled rows and a site's own rows are generated only once.
    private VibrationSample[] GenerateSite(VibrationSettings settings, int site) =>
        Cached(
            $"vibration {settings with { Site = site, Sites = 0 }}",
            $"vibration of site {site}",
            () => VibrationGenerator.OfSite(settings, site),
            samples => samples.Length * 8L * (VibrationFeatures.Count + 4)
        );

    // A cached value counts against this call's budget too, even if another call has read it.
    private T Cached<T>(string key, string path, Func<T> read, Func<T, long> bytes, string what = "table")
        where T : class
    {
        var value = cache.Get(key, read, bytes);
        ReadingBudget.Current.Hold(path, what, bytes(value));
        return value;
    }

    private static void HoldTables(Data.Csv.CsvRows rows)
    {
        foreach (var table in rows.Tables)
        {
            ReadingBudget.Current.Hold(table.Path, "table", table.Bytes);
        }
    }

    private static string KeyOf(SourceSpec source, SignalCuts cuts) =>
        $"{source.Rules.Key} {cuts} {string.Join(' ', source.Numbers)} {SourceKey.Of(source)}";

    private static string KeyOf(OwnKind kind, SourceSpec source) => $"own {kind} {SourceKey.Of(source)}";

    private static long BytesOf(RowTable rows) => rows.Count * ((rows.FeatureCount * 4L) + 8);
}
