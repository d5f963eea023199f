using FlameEdge.Data;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Builds the reports about telemetry datasets that the workers of a job exchange.</summary>
internal static class TelemetryReports
{
    /// <summary>The report of a dataset.</summary>
    /// <param name="dataset">The job's settings for the dataset.</param>
    /// <param name="settings">The telemetry settings that produced the rows.</param>
    /// <param name="rows">All collected rows.</param>
    public static DataReport Of(DatasetSpec dataset, TelemetrySettings settings, Dataset rows)
    {
        var chosen = ChosenRows.Of(dataset, HeldRows.Of(rows));
        var counts = new long[settings.Classes.Count];
        foreach (var row in dataset.IsLive || settings.LearnsNumbers ? [] : chosen.Rows) // The windows of a live job have no class yet.
        {
            counts[rows.Labels.Span[row]]++;
        }

        IReadOnlyList<string> classes = dataset.Rules.ComposesNames ? [.. settings.Classes.Select(ComposedText.Of)] : settings.Classes;
        var columns = LearnedColumns.Of(settings).All;
        var hasOtherForms = settings.Fields.Any(static field => ComposedText.Of(field) != field);
        var composes = hasOtherForms && dataset.Rules.ComposesNames && !HasLookalikes(settings.Fields);
        var report = new DataReport
        {
            Source = $"telemetry '{settings.Name}'",
            Rows = chosen.Rows.Length,
            HeldOut = dataset.IsScored ? 0 : chosen.Held.Length,
            IsScored = dataset.IsScored,
            Classes = [.. classes.Select((name, index) => new ReportedClass(name, counts[index]))],
            NamedClasses = settings.LearnsNumbers ? null : classes,
            DependsOnRules = composes || !classes.SequenceEqual(settings.Classes),
            Columns = [.. columns.Select(column => column with { Column = NameOf(column.Column) })],
            Standardize = dataset.Standardize.Kind,
            Window = WindowBuffer.Described(settings),
        };
        report = !settings.LearnsNumbers
            ? report
            : report with
            {
                Labels = LabelKind.Measured,
                Measured = Array.ConvertAll(
                    // Rows with measured labels always have measured values.
                    MeasuredTelemetry.LabelsOf(settings, rows.Measured!, chosen.Rows),
                    label => label with { Column = NameOf(label.Column) }
                ),
                Ahead = NumberLabelRules.Of(settings)?.Ahead?.TotalSeconds,
            };
        return FlooredReport.Of(report.For(dataset.Predicts), dataset, chosen);

        string NameOf(string column) => composes ? ComposedText.Of(column) : column;
    }

    /// <summary>Builds a description from this dataset alone.</summary>
    public static DataDescription DescriptionOf(DatasetSpec dataset, TelemetrySettings settings, Dataset rows) =>
        DataDescription.Of([Of(dataset with { IsScored = false, ReportsSums = true }, settings, rows)]);

    // Two fields of one dataset stay two, even if their names look the same.
    private static bool HasLookalikes(List<string> fields) =>
        fields.DistinctBy(ComposedText.Of, StringComparer.Ordinal).Count() < fields.Count;
}
