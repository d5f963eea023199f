using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Finds the common scale of measured labels. Models can be averaged only if all trainers use the same scale.</summary>
internal static class LabelMerge
{
    /// <summary>The labels of reports that agree on them; null if labels are classes.</summary>
    public static IReadOnlyList<DescribedLabel>? Of(IReadOnlyList<DataReport> reports)
    {
        if (reports[0].Measured is not { } labels)
        {
            return null;
        }

        // Evaluation data contribute to the scale only if the trainers keep their sums secret.
        List<DataReport> summed =
        [
            .. reports.Where(static report => !report.IsScored && report.Measured!.All(static label => label.Moments is not null)),
        ]; // All reports have the same kind of label, so Measured is not null.
        if (!(summed.Count > 0))
        {
            summed = [.. reports.Where(static report => report.IsScored)];
        }

        return
        [
            .. labels.Select(
                (label, at) =>
                    ScaleOf(
                        label,
                        [.. reports.Select(report => report.Measured![at])],
                        [.. summed.Select(report => report.Measured![at].Moments)]
                    )
            ),
        ];
    }

    /// <summary>Describes a report's measured labels, for comparison with other reports; empty for classes.</summary>
    public static string Text(DataReport report) =>
        report.Measured is not { } labels
            ? string.Empty
            : string.Join(
                ", ",
                labels.Select(static label => $"{NameOf(label)}{(label.Unit is null ? string.Empty : $" in {label.Unit}")}")
            ) + (report.Ahead is { } seconds ? $", {Durations.Text(TimeSpan.FromSeconds(seconds))} ahead" : string.Empty);

    /// <summary>The label's column in quotes, and how it is learned.</summary>
    public static string NameOf(DescribedLabel label) => $"'{label.Column}'{(label.IsChange ? " with learn: change" : string.Empty)}";

    /// <summary>The report without the sums of its labels, which some jobs keep secret.</summary>
    public static DataReport WithoutSums(DataReport report) =>
        report.Measured is not { } labels
            ? report
            : report with
            {
                Measured = [.. labels.Select(static label => label with { Moments = null })],
            };

    private static DescribedLabel ScaleOf(DescribedLabel label, DescribedLabel[] all, ExactMoments?[] sums)
    {
        if (Array.Find(all, static one => one.Mean is not null) is { } given)
        {
            return label.With(given.Mean, given.Deviation);
        }

        return
            sums.Length == 0
            || Array.Exists(sums, static sum => sum is null)
            // The previous line checked that no sum is null.
            || sums.Aggregate(ExactMoments.None, static (total, sum) => total.Plus(sum!)) is not { Count: > 0 } moments
            ? label with
            {
                Moments = null,
            }
            : label.With(moments.Mean, moments.Deviation);
    }
}
