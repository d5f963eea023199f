using FlameEdge.Planning;
using FlameEdge.Cli.Output;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning;

/// <summary>Summarizes the columns of all files. The job then finds them parsed.</summary>
internal sealed class FileSurvey
{
    private readonly OrderedDictionary<string, ColumnValues> _columns = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<string> _paths = [];

    /// <summary>The files that have rows.</summary>
    public IReadOnlyList<string> Paths => _paths;

    /// <summary>The columns, in the order in which the files have them.</summary>
    public IReadOnlyList<ColumnValues> Columns => _columns.Values;

    /// <summary>Reads the files.</summary>
    /// <param name="paths">Files that have the label.</param>
    /// <param name="spare">Its label is the column whose texts are collected; null for all columns.</param>
    /// <param name="needsTexts">True to collect the texts even if the column holds measured values.</param>
    /// <param name="notes">Gets a line for each file without rows.</param>
    /// <exception cref="DatasetException">A file is broken, or none has rows.</exception>
    public static FileSurvey Of(
        IReadOnlyList<string> paths,
        SpareTexts spare,
        bool needsTexts,
        GivenFiles files,
        TextWriter notes,
        WorkProgress? progress
    )
    {
        var survey = new FileSurvey();
        var all = new CsvColumns([], [], [], FindNumbers: true) { Spare = spare };
        foreach (var (done, path) in files.ReadAhead(paths, all).Index())
        {
            progress?.Report("reading", (done + 1.0) / paths.Count);
            try
            {
                if (!survey.Add(Read(path, all, files), spare.Label, needsTexts, files, notes))
                {
                    notes.WriteLine($"left out {path}: it has no rows");
                }
            }
            catch (DatasetException error) when (spare.Label is null && (survey._paths.Count > 0 || path != paths[^1]))
            {
                // The file may be a plain text document. A broken file that has the label is an error instead.
                notes.WriteLine($"left out {error.Message}");
            }
        }

        return survey._paths.Count > 0 ? survey : throw new DatasetException("no file has rows below its column names; name other files");
    }

    /// <summary>The column of this name, ignoring case; null if no file has it.</summary>
    public ColumnValues? Column(string name) => _columns.GetValueOrDefault(ComposedText.Of(name));

    private static CsvTable Read(string path, CsvColumns columns, GivenFiles files)
    {
        try
        {
            return files.Read(path, columns);
        }
        catch (DatasetException error)
        {
            throw new DatasetException(UsableFiles.ForCommandLine(error.Message), error);
        }
    }

    private bool Add(CsvTable table, string? label, bool needsTexts, GivenFiles files, TextWriter notes)
    {
        if (table.Count == 0)
        {
            return false;
        }

        // With a label, the run reports such a line.
        foreach (var note in label is null ? SummaryRows.NotesOf(table) : [])
        {
            notes.WriteLine(note.Whole);
        }

        // If two columns differ only in case, the one that matches the label is used.
        var own = label is null ? null : table.NameLike(label);
        string[] names = [.. table.Columns.Where(name => name.Length > 0 && (name == own || !_columns.Comparer.Equals(name, own)))];
        foreach (var name in names)
        {
            _columns.TryAdd(ComposedText.Of(name), new(name));
            Column(name)!.Add(table.Numbers(name)!); // Neither is null: the column was just added, and the table has kept every column.
        }

        // Texts of measured values would need much memory, so only the numbers show which texts to ask for.
        string[] texts = [.. names.Where(name => (own is null || name == own) && (needsTexts || Column(name)!.MayHoldClasses))];
        var second = texts.Length == 0 ? table : Read(table.Path, new([], texts, [], FindNumbers: false), files);
        foreach (var name in texts)
        {
            Column(name)!.Add(second.Texts(name)!); // The second read requested the texts of these columns, so they are not null.
        }

        _paths.Add(table.Path);
        return true;
    }
}
