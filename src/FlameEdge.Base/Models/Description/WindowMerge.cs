using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Finds the common window of reports if some come from files with a window. The other reports may come from telemetry.</summary>
internal static class WindowMerge
{
    /// <summary>The first window of a file, or else the first window of raw samples; null if no report has one.</summary>
    public static DescribedWindow? FirstOf(IEnumerable<SourceReport> reports) =>
        reports.Select(static report => report.Report.Window).FirstOrDefault(static window => window is { IsOfFiles: true })
        ?? reports.Select(static report => report.Report.Window).FirstOrDefault(static window => window is { IsRaw: true });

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

        var features = (window.IsRaw ? [WindowSpec.Raw] : WindowNames.FeaturesOf(NamesOf(report))).Order(StringComparer.Ordinal);
        return $"windows of {window.Samples} samples with the features [{string.Join(", ", features)}]";
    }

    /// <summary>Merges the columns that are cut into windows, so that a column that a dataset lacks gives only one warning.</summary>
    /// <exception cref="DatasetException">The datasets were sampled at different rates.</exception>
    public static (DescribedWindow Window, ColumnMerge Columns) Of(DescribedWindow window, IReadOnlyList<SourceReport> reports)
    {
        RequireOneRate(reports);
        var cut = ColumnMerge.Of(
            window.IsRaw ? reports : [.. reports.Select(static report => report with { Report = WithFields(report.Report) })]
        );
        string[] columns = [.. cut.Features.Select(static column => column.Column)];
        var rates = reports
            .Select(static report => report.Report is { IsScored: false } learned ? learned.Window : null)
            .OfType<DescribedWindow>()
            .SelectMany(own => own.RateHz == window.RateHz ? own.FileRates ?? [] : SampleRate.Of(own));
        return (
            window with
            {
                Columns = columns,
                FileRates = SampleRate.Merge(rates),
            },
            cut with
            {
                Features = FeaturesOf(columns, window.Features ?? []),
            }
        );
    }

    /// <summary>The features that windows produce from the given columns. A column of raw samples is one feature.</summary>
    public static DescribedFeature[] FeaturesOf(IEnumerable<string> columns, IReadOnlyList<string> features) =>
        [.. columns.SelectMany(column => features is [WindowSpec.Raw] ? [column] : WindowNames.Of(column, features, [])).Select(Named)];

    // Jobs that mix tables with telemetry of several rates ran before, and still do.
    private static void RequireOneRate(IReadOnlyList<SourceReport> reports)
    {
        var rated = reports.Select(static report => report.Report).Where(static report => report.Window?.RateHz is not null).ToList();
        if (
            rated.Exists(static report => report.Version == DataDescription.SamplesVersion)
            && rated.Find(report => report.Window?.RateHz != rated[0].Window?.RateHz) is { } other
        )
        {
            throw new DatasetException(
                $"{other.Source} has {other.Window?.RateHz} samples a second, and {rated[0].Source} has {rated[0].Window?.RateHz}; "
                    + "convert them to one rate"
            );
        }
    }

    private static DataReport WithFields(DataReport report) =>
        report with
        {
            Columns = [.. WindowNames.FieldsOf(NamesOf(report)).Select(Named)],
        };

    private static IEnumerable<string> NamesOf(DataReport report) => report.Columns.Select(static column => column.Column);

    private static DescribedFeature Named(string name) => new() { Column = name };
}
