using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Telemetry.Decoding;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Live.Playing.Reading;

/// <summary>One file of a recording. The meaning of its columns is inferred from a sample of rows from the whole file.</summary>
internal sealed class RecordingFile
{
    // The maximum number of cells that are in memory at the same time.
    private const int CellsOfSample = 1 << 16;
    private const int CellsOfPart = 1 << 15;
    private const int FewestRows = 64;

    // 0, 1 and an empty cell.
    private const int FewTexts = 3;

    private static readonly string[] s_labelWords = ["label", "anomaly", "fault", "failure"];

    private readonly RecordingOptions _options;
    private readonly CsvForm _form;
    private readonly int _rowsOfPart;

    /// <summary>Samples the file and finds the meaning of its columns.</summary>
    /// <exception cref="DatasetException">The file is missing or broken, or lacks a column.</exception>
    public RecordingFile(string path, RecordingOptions options, CancellationToken cancellationToken)
    {
        Path = path;
        _options = options;
        var first = CsvTable.FormOf(DataFolder.Everywhere, path, options.Csv);
        _rowsOfPart = Math.Max(FewestRows, CellsOfPart / Math.Max(FewestRows / 4, first.Names.Count));
        var none = new CsvColumns([], [], [], FindNumbers: false);
        Rows = CsvTable.ReadParts(path, none, options.Csv, first, _rowsOfPart, _ => cancellationToken.ThrowIfCancellationRequested());
        if (Rows == 0)
        {
            throw SourceFile.Fault(path, "the file has no rows below its header; export the recording again");
        }

        var step = StepOf(Rows, Math.Max(FewestRows, CellsOfSample / Math.Max(FewestRows / 4, first.Names.Count)));
        var all = new CsvColumns(first.Names, first.Names, [], FindNumbers: false);
        (var sample, _form) = CsvTable.Sample(DataFolder.Everywhere, path, all, options.Csv, step);
        Notes = [.. sample.Notes.Select(static note => note.Whole)];
        Label = Required(sample, options.Label) ?? (IsMade ? null : LabelColumn.Find(sample, options, Notes));
        Times = new(sample, options.Time, options.TimeFormat, [options.Label ?? string.Empty, options.Device ?? string.Empty]);
        Notes.AddRange(Times.Note is { } note ? [note] : []);
        Device = Required(sample, options.Device) ?? (IsMade || options.HasOneDevice ? null : FindDevice(sample, cancellationToken));
        Qualities = QualityColumn.AllIn(sample, Free(sample).Except(options.Fields.Concat(options.States ?? []), StringComparer.Ordinal));
        States = options.States is { } named
            ? [.. named.Select(name => sample.Has(name) ? new FieldTrace(name) : throw CsvFaults.NoColumn(sample, name))]
            : [.. Free(sample).Where(_ => options.Fields.Count == 0).Select(name => StateOf(sample, name)).OfType<FieldTrace>()];
        Fields = options.Fields.Count > 0 ? [.. options.Fields.Select(field => NumbersOf(sample, field))] : FindFields(sample);
        YesNo = [.. Fields.Where(field => sample.Numbers(field)?.IsYesNo == true)];
        if (
            options.Fields.Count == 0
            && Label is null
            && Fields.Concat(StateNames).FirstOrDefault(field => HasWord(field, s_labelWords)) is { } marks
        )
        {
            Notes.Add($"{Name}: column '{marks}' is watched like the others. If it marks known faults, add --label '{marks}'.");
        }
    }

    /// <summary>The file's path.</summary>
    public string Path { get; }

    /// <summary>The file's name in messages.</summary>
    public string Name => System.IO.Path.GetFileName(_options.Export ?? Path);

    /// <summary>True if the file was made from a long export, which has other lines.</summary>
    public bool IsMade => _options.Export is not null;

    /// <summary>Its number of rows.</summary>
    public long Rows { get; }

    /// <summary>Reads its times.</summary>
    public RecordedTimes Times { get; }

    /// <summary>The column that names devices; null for none.</summary>
    public string? Device { get; }

    /// <summary>The column that marks faults; null for none.</summary>
    public string? Label { get; }

    /// <summary>The columns that are read as numbers, by the names that were asked for.</summary>
    public IReadOnlyList<string> Fields { get; }

    /// <summary>The columns that mark values as bad.</summary>
    public IReadOnlyList<QualityColumn> Qualities { get; } = [];

    /// <summary>The columns that are states.</summary>
    public IReadOnlyList<FieldTrace> States { get; }

    /// <summary>The names of <see cref="States"/>.</summary>
    public IEnumerable<string> StateNames => States.Select(static state => state.Name);

    /// <summary>The fields that hold yes and no.</summary>
    public IReadOnlyList<string> YesNo { get; }

    /// <summary>Notes on omissions and assumptions in reading the file.</summary>
    public List<string> Notes { get; }

    /// <summary>The device's name for a file: the file's name without its extensions.</summary>
    public static string DeviceOf(string path) =>
        System.IO.Path.GetFileNameWithoutExtension(path.EndsWith(".gz", StringComparison.OrdinalIgnoreCase) ? path[..^".gz".Length] : path);

    /// <summary>Reads all rows, a part at a time.</summary>
    public void Read(Action<CsvTable> take)
    {
        string[] texts =
        [
            .. Times
                .Columns.Append(Device)
                .Append(Label)
                .OfType<string>()
                .Union(StateNames)
                .Union(Qualities.Select(static column => column.Name)),
        ];
        CsvTable.ReadParts(Path, new([.. Fields, .. Times.Columns], texts, [], FindNumbers: false), _options.Csv, _form, _rowsOfPart, take);
    }

    // The step is a prime, so that the sample includes all devices even if their rows alternate.
    private static int StepOf(long rows, int most) =>
        rows <= most
            ? 1
            : Enumerable
                .Range((int)(rows / most) + 1, int.MaxValue / 2)
                .First(static step => step > 5 && Enumerable.Range(2, (int)Math.Sqrt(step) - 1).All(factor => step % factor != 0));

    private static bool HasWord(string column, string[] words) =>
        Array.Exists(words, word => column.Split(' ', '_', '-', '.').Contains(word, StringComparer.OrdinalIgnoreCase));

    private static string? Required(CsvTable sample, string? column) =>
        column is null ? null
        : sample.Has(column) ? sample.NameLike(column)
        : throw CsvFaults.NoColumn(sample, column);

    private static string NumbersOf(CsvTable sample, string name)
    {
        var column = sample.Numbers(name) ?? throw CsvFaults.NoColumn(sample, name);
        if (column.Odd.Count > 0 && !column.IsNumeric)
        {
            throw SourceFile.Fault(
                $"{sample.Path}:{column.Odd.Line}",
                $"column '{name:shown}' holds \"{column.Odd.First}\", "
                    + $"and many other cells that are not numbers; leave the field out, or name such texts with --missing"
            );
        }

        return column.IsSettled
            ? name
            : throw SourceFile.Fault(
                $"{sample.Path}:{column.Ambiguous.Line}",
                $"column '{name:shown}' holds \"{column.Ambiguous.First}\", which can be read in two ways; add --decimal , or --decimal ."
            );
    }

    // The rules are those of a search at a broker. They do not know a decimal comma, so no text may begin with a digit.
    private static FieldTrace? StateOf(CsvTable sample, string name)
    {
        var trace = new FieldTrace(name);
        var texts = sample.Texts(name);

        // A contact shows in how often it switches, so its cells count in the order of the rows.
        var cells = texts is { Distinct.Count: <= FewTexts }
            ? Enumerable.Range(0, sample.Count).Select(row => texts.Distinct[texts.Code(row)])
            : texts?.Distinct;
        foreach (var text in cells ?? [])
        {
            trace.Add(string.Empty, SeenValue.Of(name, text));
        }

        return
            FieldKinds.WhyNot(trace, isOfBattery: false) == FieldKinds.State && !trace.Texts.Any(static text => char.IsAsciiDigit(text[0]))
            ? trace
            : null;
    }

    private IEnumerable<string> Free(CsvTable sample) =>
        sample
            .Columns.Where(name => name.Length > 0 && name != Device && name != Label && !Times.Columns.Contains(name))
            .Except(Qualities.Select(static column => column.Name), StringComparer.Ordinal);

    private string[] FindFields(CsvTable sample)
    {
        string[] hex =
        [
            .. Free(sample)
                .Where(name =>
                    sample.Texts(name)?.Distinct.Where(static text => text.Length > 0).ToList() is { } texts && HexText.AreHex(texts)
                ),
        ];
        var columns = JunkColumns.Sort(
            [.. Free(sample).Except(StateNames).Except(hex).Select(sample.Numbers).OfType<NumberColumn>()],
            Device is null ? null : sample.Texts(Device)
        );
        var left = columns
            .Where(static group => group.Key is not null)
            .SelectMany(static group => group.Select(column => $"'{PlainText.Short(column.Name)}' ({group.Key})"))
            .Concat(hex.Select(static name => $"'{PlainText.Short(name)}' (hexadecimal; convert it to decimal numbers)"))
            .ToList();
        if (left.Count > 0)
        {
            Notes.Add($"{Name}: these columns are left out: {string.Join(", ", left)}.");
        }

        return [.. columns[null].Select(column => NumbersOf(sample, column.Name))];
    }

    private string? FindDevice(CsvTable sample, CancellationToken cancellationToken)
    {
        var free = Free(sample).Except([.. _options.Fields, .. _options.States ?? []], StringComparer.Ordinal).ToList();
        var found = DeviceColumn.Find(sample, free, Times, (columns, take) =>
            CsvTable.ReadParts(Path, columns, _options.Csv, _form, _rowsOfPart, part =>
            {
                cancellationToken.ThrowIfCancellationRequested();
                take(part);
            })
        );
        if (found is not null)
        {
            Notes.Add($"{Name}: column '{found}' names the devices. To play the file as one device, add --device none.");
        }

        return found;
    }
}
