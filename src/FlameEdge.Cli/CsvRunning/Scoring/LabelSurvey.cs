using System.Globalization;
using FlameEdge.Cli.Output;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Cli.CsvRunning.Scoring;

/// <summary>Finds what gives the label away: the file that a row is in, or another column. It reads one file at a time.</summary>
internal sealed class LabelSurvey
{
    private readonly List<string?> _classes = [];
    private readonly List<(string Name, ClassCounts Counts)> _codes = [];
    private readonly List<(string Name, Correlation Correlation)> _numbers = [];

    /// <summary>The class of each file; empty unless each file has exactly one.</summary>
    public IReadOnlyList<string> ClassesOfFiles => _classes.Contains(null) ? [] : [.. _classes.OfType<string>()];

    /// <summary>A doubt for each column that gives the label away.</summary>
    public IEnumerable<FileDoubt> Doubts =>
        _codes
            .Select(static one =>
                one.Counts.ToldClass() is { } told ? Doubt(one.Name, $"it marks rows of '{FaultText.Short(told)}'") : null
            )
            .OfType<FileDoubt>()
            .Concat(_numbers.Where(static one => one.Correlation.IsCopy).Select(static one => Doubt(one.Name, "it differs only in scale")));

    /// <summary>Reads the files of a job.</summary>
    public static LabelSurvey Of(FileSurvey files, CsvJob job, CsvSpec csv, CancellationToken cancellationToken)
    {
        var survey = new LabelSurvey();
        foreach (var column in files.Columns.Where(one => one != files.Column(job.Label) && one is { WhyNoFeature: null, IsNumeric: true }))
        {
            if (job.PredictsNumbers)
            {
                survey._numbers.Add((column.Name, new()));
            }
            else if (column.MayHoldClasses)
            {
                survey._codes.Add((column.Name, new()));
            }
        }

        var columns = new CsvColumns(
            [],
            job.PredictsNumbers ? [] : [job.Label],
            [],
            FindNumbers: job.PredictsNumbers || survey._codes.Count > 0
        );
        foreach (var path in job.Paths)
        {
            var table = ReadingBudget.Within(null, () => CsvTable.Read(DataFolder.Everywhere, path, columns, csv), cancellationToken);
            survey.AddClasses(table, job.PredictsNumbers ? null : table.Texts(job.Label));
            survey.AddNumbers(table, table.Numbers(job.Label));
        }

        return survey;
    }

    private static FileDoubt Doubt(string column, string how) =>
        new(
            $"the column '{column}' gives the label away: {how}. If it is unknown when you predict, add --ignore {ShellWord.Of(column)}",
            column
        );

    // 1 and 1.0 are one class.
    private static string ClassOf(string text) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number.ToString(CultureInfo.InvariantCulture)
            : text;

    private void AddClasses(CsvTable table, TextColumn? label)
    {
        string[] names = [.. (label?.Distinct ?? []).Select(ClassOf)];
        _classes.Add(names.Where(static name => name.Length > 0).Distinct(StringComparer.Ordinal).ToList() is [var only] ? only : null);
        foreach (var (name, counts) in _codes)
        {
            var column = table.Numbers(name);
            for (var row = 0; label is not null && column is not null && row < column.Values.Count; row++)
            {
                if (names[label.Code(row)] is { Length: > 0 } text)
                {
                    counts.Add(column.Values[row], text);
                }
            }
        }
    }

    private void AddNumbers(CsvTable table, NumberColumn? label)
    {
        foreach (var (name, correlation) in _numbers)
        {
            var column = table.Numbers(name);
            for (var row = 0; label is not null && column is not null && row < column.Values.Count; row++)
            {
                correlation.Add(column.Values[row], label.Values[row]);
            }
        }
    }
}
