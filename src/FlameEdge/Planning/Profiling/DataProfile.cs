using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Planning.Profiling;

/// <summary>Summarizes the columns of all tables. The job then finds them parsed.</summary>
internal sealed class DataProfile
{
    private readonly OrderedDictionary<string, ColumnValues> _columns = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<SourceTable> _tables = [];
    private readonly ProfileOptions _options;
    private LabelSurvey? _labels;

    private DataProfile(TableReader reader, ProfileOptions options)
    {
        Reader = reader;
        _options = options;
    }

    /// <summary>Reads further columns.</summary>
    public TableReader Reader { get; }

    /// <summary>The tables that have rows, sorted by their paths.</summary>
    public IReadOnlyList<SourceTable> Tables => _tables;

    /// <summary>Their full paths.</summary>
    public IEnumerable<string> Paths => _tables.Select(static table => table.FullPath);

    /// <summary>The columns, in the order in which the tables have them.</summary>
    public IReadOnlyList<ColumnValues> Columns => _columns.Values;

    /// <inheritdoc cref="ProfileOptions.HasBands"/>
    public bool HasBands => _options.HasBands;

    /// <summary>True if a table could not be read, and is missing here.</summary>
    public bool HasFaults { get; private set; }

    /// <summary>Reads the tables.</summary>
    /// <exception cref="DatasetException">A table is broken or lacks the label, or none has rows.</exception>
    public static DataProfile Of(TableReader reader, ProfileOptions options)
    {
        var profile = new DataProfile(reader, options);
        var all = new CsvColumns([], [], [], FindNumbers: true) { Spare = options.Spare };

        // Without a label, a broken file may be a plain text document.
        var skipsFaults = options.ToleratesFaults || options.Spare.Label is null;
        foreach (var (table, share) in reader.ReadAhead(all))
        {
            options.Progress?.Invoke(share);
            try
            {
                profile.Add(table, profile.Read(table, all));
            }
            catch (DatasetException error) when (skipsFaults && (profile._tables.Count > 0 || share < 1))
            {
                profile.HasFaults = true;
                options.Note($"left out {error.Message}");
            }
        }

        return profile._tables.Count > 0
            ? profile
            : throw new DatasetException("no file has rows below its column names; name other files");
    }

    /// <summary>The column of this name, ignoring case; null if no table has it.</summary>
    public ColumnValues? Column(string name) => _columns.GetValueOrDefault(ComposedText.Of(name));

    /// <summary>
    /// How the label depends on the table and on the other columns. The first call reads it, so the label must be decided.
    /// </summary>
    public LabelSurvey LabelsOf(JobOutline job) => _labels ??= LabelSurvey.Of(this, job);

    private CsvTable Read(SourceTable table, CsvColumns columns)
    {
        try
        {
            return Reader.Read(table, columns);
        }
        catch (DatasetException error) when (_options.Remedies.OfReader(error.Message) is var message && message != error.Message)
        {
            throw new DatasetException(message, error);
        }
    }

    private void Add(SourceTable source, CsvTable table)
    {
        if (table.Count == 0)
        {
            _options.Note($"left out {source.Path}: it has no rows");
            return;
        }

        // With a label, the run reports such a line.
        var label = _options.Spare.Label;
        foreach (var note in label is null ? SummaryRows.NotesOf(table) : [])
        {
            _options.Note(note.Whole);
        }

        // If two columns differ only in case, the one that matches the label is used.
        var own = label is null ? null : table.NameLike(label);
        if (own is not null && !table.Columns.Contains(own, StringComparer.Ordinal))
        {
            throw CsvFaults.NoColumn(table, own);
        }

        string[] names = [.. table.Columns.Where(name => name.Length > 0 && (name == own || !_columns.Comparer.Equals(name, own)))];
        foreach (var name in names)
        {
            _columns.TryAdd(ComposedText.Of(name), new(name));
            Column(name)!.Add(table.Numbers(name)!); // Neither is null: the column was just added, and the table has kept every column.
        }

        // Texts of measured values would need much memory, so only the numbers show which texts to ask for.
        string[] texts = [.. names.Where(name => (own is null || name == own) && (_options.NeedsTexts || Column(name)!.MayHoldClasses))];
        var second = texts.Length == 0 ? table : Read(source, new([], texts, [], FindNumbers: false));
        foreach (var name in texts)
        {
            Column(name)!.Add(second.Texts(name)!); // The second read requested the texts of these columns, so they are not null.
        }

        _tables.Add(source);
    }
}
