namespace FlameEdge.Models.Description;

/// <summary>The common features of several reports.</summary>
/// <param name="Features">The features in the model's order.</param>
/// <param name="Warnings">Warnings for the user.</param>
internal sealed record ColumnMerge(IReadOnlyList<DescribedFeature> Features, IReadOnlyList<string> Warnings)
{
    /// <summary>
    /// Takes the columns that the job names. Otherwise, takes those that more than half of the reports have, in the order of their first
    /// appearance.
    /// </summary>
    public static ColumnMerge Of(IReadOnlyList<SourceReport> reports)
    {
        if (reports.FirstOrDefault(report => report.Report.HasNamedFeatures) is { } named)
        {
            return WithAllValues(named.Report.Columns, reports, []);
        }

        // The job defines the older values of the label and the calendar, independently of the files' columns.
        DescribedFeature[] timed = [.. reports[0].Report.Columns.Where(static column => column.NeedsTime)];
        if (timed.Length != 0)
        {
            reports =
            [
                .. reports.Select(static report =>
                    report with
                    {
                        Report = report.Report with { Columns = [.. report.Report.Columns.Where(static column => !column.NeedsTime)] },
                    }
                ),
            ];
        }

        var spellings = Spellings.Of(
            "column",
            [
                .. reports.Select(report =>
                    (
                        report.Report.Source,
                        (IReadOnlyList<ReportedClass>)
                            [.. report.Report.Columns.Select(column => new ReportedClass(column.Column, report.Report.Rows))]
                    )
                ),
            ],
            [],
            keepsPairs: true
        );
        var having = reports
            .SelectMany(report =>
                report.Report.Columns.Select(column => (Column: column with { Column = spellings[column.Column] }, report.Report.Source))
            )
            .GroupBy(found => found.Column.Column, StringComparer.Ordinal)
            .ToList();
        List<string> warnings = [.. spellings.Warnings];
        List<DescribedFeature> features = [];
        foreach (var column in having)
        {
            if (column.Count() * 2 > reports.Count)
            {
                features.Add(column.First().Column);
                warnings.AddRange(Lacking(column.Key, [.. column.Select(found => found.Source)], reports));
            }
            else if (!IgnoredColumns.Has(reports, column.Key))
            {
                warnings.Add(
                    $"column '{column.Key}' is not learned from: only {column.Count()} of {reports.Count} files have it as numbers, "
                        + $"the first is {column.First().Source}."
                );
            }
        }

        return WithAllValues([.. features, .. timed], reports, warnings);
    }

    private static ColumnMerge WithAllValues(
        IReadOnlyList<DescribedFeature> columns,
        IReadOnlyList<SourceReport> reports,
        List<string> warnings
    )
    {
        var all = columns.Select(column => WithAllValues(column, reports)).ToLookup(static column => column.Width > 0);
        var unused = all[false]
            .Select(static one => $"column '{one.Column}' is not learned from: no gateway has enough rows of any of its texts.");
        return new([.. all[true]], [.. warnings, .. unused]);
    }

    private static IEnumerable<string> Lacking(string column, HashSet<string> having, IReadOnlyList<SourceReport> reports) =>
        reports
            .Where(report => !having.Contains(report.Report.Source))
            .Select(report =>
                IgnoredColumns.Has([report], column)
                    ? $"{report.Report.Source} ignores the column '{column}', but the job learns from it; write the same 'ignore' for all datasets."
                    : $"{report.Report.Source} has no numbers in a column '{column}': they count as missing{Hint(column, report.Report)}"
            );

    private static string Hint(string column, DataReport report) =>
        FaultText.Hint(
            column,
            [.. report.Columns.Select(other => other.Column).Concat(report.LeftOut.Keys).Where(other => other != column)]
        );

    private static DescribedFeature WithAllValues(DescribedFeature column, IReadOnlyList<SourceReport> reports) =>
        column.Kind != "category"
            ? column
            : column with
            {
                Values =
                [
                    .. reports
                        .SelectMany(report => report.Report.Columns)
                        .Where(other => other.Column == column.Column && other.Kind == "category")
                        .SelectMany(other => other.Values ?? [])
                        .Distinct(StringComparer.Ordinal)
                        .Order(StringComparer.Ordinal),
                ],
            };
}
