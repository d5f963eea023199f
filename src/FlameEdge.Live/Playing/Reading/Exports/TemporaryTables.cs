using FlameEdge.Data.Csv;

namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>Plain tables that replace long exports until this object is disposed.</summary>
internal sealed class TemporaryTables(ExportUse use) : IDisposable
{
    private readonly List<DirectoryInfo> _folders = [];

    /// <summary>What was assumed or left out so far.</summary>
    public List<string> Notes { get; } = [];

    /// <summary>The file to read, and the options for it. For a plain table these are the given ones.</summary>
    public (string Path, RecordingOptions Options) Of(string path, RecordingOptions options, CancellationToken cancellationToken)
    {
        using var export = LongExport.Open(path, options, use, cancellationToken);
        if (export is null)
        {
            return (path, options);
        }

        if (use == ExportUse.Watching)
        {
            RequireTags(export);
        }

        _folders.Add(Directory.CreateTempSubdirectory("flame-edge-table-"));
        var made = Path.Combine(_folders[^1].FullName, $"{RecordingFile.DeviceOf(path)}.csv");
        var table = new WideTable(export);
        table.Write(made, export.Series, namesDevices: table.Device is not null);
        Notes.AddRange(table.Notes);
        return (made, options with { Time = [table.Time], TimeFormat = null, Device = table.Device, Export = path });
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _folders.ForEach(static folder => folder.Delete(recursive: true));
        _folders.Clear();
    }

    // The table's reader would name the temporary file.
    private static void RequireTags(LongExport export)
    {
        string[] tags = [.. export.Series.Select(static one => one.Name).Distinct(StringComparer.Ordinal)];
        var known = new ColumnNames(tags);
        if (export.Options.Fields.Append(export.Options.Label).OfType<string>().FirstOrDefault(name => !known.Has(name)) is { } lacking)
        {
            throw CsvFaults.NoColumn(export.Sample.Path, tags, lacking);
        }
    }
}
