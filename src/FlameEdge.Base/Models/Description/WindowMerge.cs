namespace FlameEdge.Models.Description;

/// <summary>Finds the common window of reports if some come from files with a window. The other reports may come from telemetry.</summary>
internal static class WindowMerge
{
    /// <summary>The first window of a file; null if no report has one.</summary>
    public static DescribedWindow? FirstOf(IEnumerable<SourceReport> reports) =>
        reports.Select(static report => report.Report.Window).FirstOrDefault(static window => window is { IsOfFiles: true });

    /// <summary>
    /// Describes the parts of the window that must be equal in all reports. The step may differ, because it changes only the number of
    /// windows.
    /// </summary>
    public static string Text(DataReport report)
    {
        if (report.Window is not { } window)
        {
            return "no window of a fixed number of samples";
        }

        var features = WindowNames.FeaturesOf(NamesOf(report)).Order(StringComparer.Ordinal);
        return $"windows of {window.Samples} samples with the features [{string.Join(", ", features)}]";
    }

    /// <summary>Merges the columns that are cut into windows, so that a column that a dataset lacks gives only one warning.</summary>
    public static (DescribedWindow Window, ColumnMerge Columns) Of(DescribedWindow window, IReadOnlyList<SourceReport> reports)
    {
        var cut = ColumnMerge.Of([.. reports.Select(static report => report with { Report = WithFields(report.Report) })]);
        string[] columns = [.. cut.Features.Select(static column => column.Column)];
        return (window with { Columns = columns }, cut with { Features = FeaturesOf(columns, window.Features ?? []) });
    }

    /// <summary>The features that windows produce from the given columns.</summary>
    public static DescribedFeature[] FeaturesOf(IEnumerable<string> columns, IReadOnlyList<string> features) =>
        [.. columns.SelectMany(column => WindowNames.Of(column, features, [])).Select(Named)];

    private static DataReport WithFields(DataReport report) =>
        report with
        {
            Columns = [.. WindowNames.FieldsOf(NamesOf(report)).Select(Named)],
        };

    private static IEnumerable<string> NamesOf(DataReport report) => report.Columns.Select(static column => column.Column);

    private static DescribedFeature Named(string name) => new() { Column = name };
}
