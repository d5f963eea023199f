using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Playing.Reading;
using FlameEdge.Live.Playing.Reading.Exports;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>Saves long exports as plain tables beside the results. The job names these tables, so every agent can run it.</summary>
/// <param name="notes">Gets a line for each thing that is assumed or left out.</param>
internal sealed class ExportTables(CsvRequest request, CsvSpec csv, TextWriter notes) : IDisposable
{
    // Each table takes a pass over the export, and a job merges more files than this anyway.
    private const int MaxTables = 20;

    private readonly HashSet<string> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly TemporaryTables _listed = new(ExportUse.Showing);
    private readonly RecordingOptions _options = new(request.Paths)
    {
        Label = string.IsNullOrWhiteSpace(request.Label) ? null : request.Label.Trim(),
        Csv = csv,
        TimeFormat = request.TimeFormat,
    };

    /// <summary>The files to learn from: plain ones as they are, and a table for each device of an export.</summary>
    /// <param name="folder">The folder of the results.</param>
    public IReadOnlyList<string> Save(IReadOnlyList<string> paths, string folder, CancellationToken cancellationToken)
    {
        // A run in that folder may be reading its tables.
        FolderLock.RequireFree(Path.GetFullPath(Path.Combine(folder, "state")));
        var tables = Path.Combine(folder, "export-tables");
        string[] files = [.. paths.SelectMany(path => TablesOf(path, tables, isAlone: paths.Count == 1, cancellationToken))];
        if (_names.Count > 0)
        {
            notes.WriteLine($"The job learns from the tables in {tables}. After a new export, run this command again.");
        }
        else if (request.TimeFormat is not null)
        {
            notes.WriteLine("--time-format is not used: no file has a row for each tag and time.");
        }

        return files;
    }

    /// <summary>The files whose columns can be labels. They last until this object is disposed.</summary>
    public IReadOnlyList<string> List(IReadOnlyList<string> paths, CancellationToken cancellationToken) =>
        [.. paths.Select(path => _listed.Of(path, _options, cancellationToken).Path)];

    /// <inheritdoc/>
    public void Dispose() => _listed.Dispose();

    private List<string> TablesOf(string path, string folder, bool isAlone, CancellationToken cancellationToken)
    {
        using var export = Open(path, cancellationToken);
        if (export is null)
        {
            return [path];
        }

        var table = new WideTable(export);
        var devices = Labelled(export);
        if (devices.Count == 0)
        {
            // Among other files, it is left out like any file without the label.
            string[] tags = [.. export.Series.Select(static one => one.Name).Distinct(StringComparer.Ordinal)];
            return isAlone ? throw CsvFaults.NoColumn(path, tags, _options.Label ?? string.Empty) : [path];
        }

        List<string> files = [];
        foreach (
            var own in devices
                .SelectMany(static own => own)
                .GroupBy(one => devices.Count > MaxTables ? string.Empty : one.Device, StringComparer.Ordinal)
        )
        {
            files.Add(Path.GetFullPath(Path.Combine(folder, NameOf(own.Key.Length > 0 ? own.Key : RecordingFile.DeviceOf(path)))));
            table.Write(files[^1], own, namesDevices: false);
        }

        table.Notes.ToList().ForEach(notes.WriteLine);
        return files;
    }

    private LongExport? Open(string path, CancellationToken cancellationToken)
    {
        try
        {
            return LongExport.Open(path, _options, ExportUse.Learning, cancellationToken);
        }
        catch (DatasetException error)
        {
            // The reader names options of 'watch' that 'run' lacks.
            var message = error
                .Message.Replace("--decimal , or --decimal .", "csv: { decimal: ',' } or csv: { decimal: '.' }", StringComparison.Ordinal)
                .Replace(", or name the column with --time", string.Empty, StringComparison.Ordinal);
            throw new DatasetException(UsableFiles.ForCommandLine(message), error);
        }
    }

    private List<IGrouping<string, ExportSeries>> Labelled(LongExport export)
    {
        var devices = export
            .Series.GroupBy(static one => one.Device, StringComparer.Ordinal)
            .OrderBy(static own => own.Key, StringComparer.Ordinal)
            .ToLookup(own => own.Any(one => one.Name.Equals(_options.Label, StringComparison.OrdinalIgnoreCase)));
        if (devices.Count > 1)
        {
            var others = RecordingRemarks.ListOf(devices[false].Select(static own => own.Key));
            export.Notes.Add($"{export.Sample.Name}: devices without '{_options.Label}' are left out: {others}.");
        }

        return [.. devices[true]];
    }

    private string NameOf(string device)
    {
        var stem = SafeName.From(device) ?? "device";
        return Enumerable
            .Range(1, _names.Count + 1)
            .Select(number => number == 1 ? $"{stem}.csv" : $"{stem}-{number}.csv")
            .First(_names.Add);
    }
}
