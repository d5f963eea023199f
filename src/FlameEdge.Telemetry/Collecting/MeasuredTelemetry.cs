using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Converts rows whose labels are measured values to datasets and reports.</summary>
internal static class MeasuredTelemetry
{
    /// <summary>The rows as they were measured, without a scale.</summary>
    /// <param name="rows">The rows, in the order in which they got their labels.</param>
    public static Dataset DatasetOf(TelemetrySettings settings, IReadOnlyList<TelemetryRow> rows)
    {
        var terms = NumberLabelRules.Of(settings)!; // The labels are measured values, so the rules are not null.
        var labels = terms.Labels;
        double[] values = [.. rows.SelectMany(static row => row.Values!)]; // Every row of such a dataset has values.
        var measured = new MeasuredLabels(values, [])
        {
            Labels = [.. labels.Select(static label => new NumberLabel(label.Column, label.Unit, label.Mean ?? 0, label.Deviation ?? 1))],
            Last =
                terms.Ahead is null && terms.Lags.Count == 0
                    ? default
                    : rows.SelectMany(row => row.Last ?? [.. Enumerable.Repeat(double.NaN, labels.Count)]).ToArray(),
            LabelledBefore = terms.Ahead is null ? default : LabelledBefore(rows),
        };
        float[] features = [.. rows.SelectMany(static row => row.Features)];
        return WindowFeatures.DatasetOf(
            settings,
            LearnedColumns.Of(settings).All.Count,
            labels.Count,
            features,
            new int[rows.Count],
            measured
        );
    }

    /// <summary>The labels for a report. A label without a given scale includes the sums for the common scale.</summary>
    /// <param name="measured">The measured values of all rows.</param>
    /// <param name="rows">The indices of the rows to sum.</param>
    public static DescribedLabel[] LabelsOf(TelemetrySettings settings, MeasuredLabels measured, int[] rows) =>
        [
            .. NumberLabelRules
                .Of(settings)!
                .Labels.Select(
                    (label, at) =>
                        new DescribedLabel // The labels are measured values, so the rules are not null.
                        {
                            Column = label.Column,
                            Unit = label.Unit,
                            Mean = label.Mean,
                            Deviation = label.Deviation,
                            Moments = label.Mean is null ? MomentsOf(measured, rows, at) : null,
                        }
                ),
        ];

    private static ExactMoments MomentsOf(MeasuredLabels measured, int[] rows, int label)
    {
        var counter = new MomentsCounter();
        foreach (var row in rows)
        {
            counter.Add(measured.Values.Span[(row * measured.Width) + label]);
        }

        return counter.ToMoments();
    }

    // When a row was measured, the number of labelled rows was its Number minus the rows that were labelled while it waited.
    private static int[] LabelledBefore(IReadOnlyList<TelemetryRow> rows)
    {
        var before = new int[rows.Count];
        var first = long.MaxValue;
        var place = rows.Count;
        for (var row = rows.Count - 1; row >= 0; row--)
        {
            first = Math.Min(first, rows[row].Number - rows[row].Waited);
            while (place > 0 && rows[place - 1].Number >= first)
            {
                place--;
            }

            before[row] = place;
        }

        return before;
    }
}
