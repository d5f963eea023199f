using System.Runtime.InteropServices;
using FlameEdge.Data.Csv;
using FlameEdge.Files;

namespace FlameEdge.Planning.Profiling;

/// <summary>Finds what gives the label away: the file that a row is in, or another column.</summary>
internal sealed class LabelSurvey
{
    // More columns of whole numbers are pixels or the samples of a signal.
    private const int MaxGroupings = 32;
    private const int SampledRows = 50_000;

    private readonly List<string?> _classes = [];
    private readonly List<(string Name, ClassCounts Counts)> _codes = [];
    private readonly List<(string Name, Correlation Correlation)> _numbers = [];

    /// <summary>The class of each file; empty unless each file has exactly one.</summary>
    public IReadOnlyList<string> ClassesOfFiles => _classes.Contains(null) ? [] : [.. _classes.OfType<string>()];

    /// <summary>The ranges of a measured label.</summary>
    public LabelRanges Ranges { get; } = new();

    /// <summary>The rows by each column of texts or whole numbers.</summary>
    public IReadOnlyList<RowGroups> Groups { get; private init; } = [];

    /// <summary>The columns of numbers that all files have and a model can learn from. If the files are lives, their age is one.</summary>
    public IReadOnlyList<ColumnValues> Inputs { get; private set; } = [];

    /// <summary>A column that names machines, each with a label of its own; null for none, and if each file has one class.</summary>
    public RowGroups? Machines => ClassesOfFiles.Count == 0 ? Groups.FirstOrDefault(static one => one.AreMachines) : null;

    /// <summary>The columns that give the label away, each with the class that it marks; null for a copy of a measured label.</summary>
    public IEnumerable<(string Column, string? Class)> Leaks =>
        _codes
            .Select(static one => (one.Name, Class: one.Counts.ToldClass()))
            .Where(static one => one.Class is not null)
            .Concat(_numbers.Where(static one => one.Correlation.IsCopy).Select(static one => (one.Name, Class: (string?)null)));

    /// <summary>Reads the tables of a job.</summary>
    public static LabelSurvey Of(DataProfile files, JobOutline job)
    {
        var survey = new LabelSurvey { Groups = files.Reader.Within(() => GroupsOf(files, job)) };
        var isMeasured = job.PredictsNumbers || files.HasBands;
        foreach (var column in files.Columns.Where(one => one != files.Column(job.Label) && one is { WhyNoFeature: null, IsNumeric: true }))
        {
            if (isMeasured)
            {
                survey._numbers.Add((column.Name, new()));
            }
            else
            {
                survey._codes.Add((column.Name, new(column.MayHoldClasses)));
            }
        }

        var grouping = survey.Groups.ToLookup(static one => one.Column.IsNumeric, static one => one.Column.Name);
        var columns = new CsvColumns(
            [.. grouping[true]],
            isMeasured ? [.. grouping[false]] : [job.Label, .. grouping[false]],
            [],
            FindNumbers: isMeasured || survey._codes.Count > 0
        );
        foreach (var source in files.Tables)
        {
            var table = files.Reader.Read(source, columns);
            survey.Add(table, LabelledRows.Of(table, job.Label));
        }

        var areLives = job is { PredictsNumbers: true, Ahead: null } && survey.Ranges.SpareFiles().Count > 0;
        survey.Inputs =
        [
            .. files.Columns.Where(one => one.Files == files.Tables.Count && (one.WhyNoFeature is null || (areLives && one.IsAge))),
        ];
        return survey;
    }

    private static RowGroups[] GroupsOf(DataProfile files, JobOutline job)
    {
        var columns = files
            .Columns.Where(one => one != files.Column(job.Label) && one.WhyNoFeature is null or ColumnUse.Text or ColumnUse.PartlyText)
            .Where(static one => !(one.IsNumeric && one.HasFractions))
            .ToList();

        // A text that differs in each row of a long file would fill the memory, so a sample finds such columns first.
        var large = columns.FindAll(static one => !one.IsNumeric && one.Rows / one.Files > 2 * SampledRows);
        if (large.Count > 0)
        {
            var texts = new CsvColumns([], [.. large.Select(static one => one.Name)], [], FindNumbers: false);
            var step = (int)(large[0].Rows / large[0].Files / SampledRows);
            var longest = files.Tables.OrderByDescending(static one => one.Source.Code is null ? new FileInfo(one.Path).Length : 0).First();
            var sample = longest.Source.Code is null
                ? CsvTable.Sample(DataFolder.Everywhere, longest.Path, texts, longest.Source.Csv, step).Table
                : files.Reader.Read(longest, texts);
            columns.RemoveAll(one => sample.Texts(one.Name)?.Distinct.Count > RowGroups.MaxValues);
        }

        return
        [
            .. columns
                .Select(static one => new RowGroups(one))
                .OrderBy(static one => (!one.HasMachineName, one.Column.IsNumeric))
                .Take(MaxGroupings),
        ];
    }

    private void Add(CsvTable table, LabelledRows rows)
    {
        _classes.Add(rows.OnlyClass);
        Ranges.Add(rows);
        foreach (var groups in Groups)
        {
            groups.Add(table, rows);
        }

        AddCodes(table, rows);
        AddCorrelations(table, rows);
    }

    private void AddCodes(CsvTable table, LabelledRows rows)
    {
        if (_codes.Count == 0)
        {
            return;
        }

        Dictionary<string, List<int>> classes = new(StringComparer.Ordinal);
        foreach (var row in rows)
        {
            (CollectionsMarshal.GetValueRefOrAddDefault(classes, row.Class, out _) ??= []).Add(row.Row);
        }

        foreach (var (name, counts) in _codes)
        {
            if (table.Numbers(name) is { } column)
            {
                foreach (var (label, own) in classes)
                {
                    counts.Add(label, CollectionsMarshal.AsSpan(own), column.Values);
                }
            }
        }
    }

    // Each row goes to all columns, so the label is read once, and no sum waits for its own last division.
    private void AddCorrelations(CsvTable table, LabelledRows rows)
    {
        (NumberValues? Values, Correlation Correlation)[] columns =
        [
            .. _numbers.Select(one => (table.Numbers(one.Name)?.Values, one.Correlation)).Where(static one => one.Values is not null),
        ];
        if (columns.Length == 0)
        {
            return;
        }

        foreach (var row in rows)
        {
            foreach (var (values, correlation) in columns)
            {
                correlation.Add(values![row.Row], row.Value);
            }
        }
    }
}
