using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Leaves out columns of yes and no that a job does not name, if the job could not run with them.</summary>
internal static class YesNoFeatures
{
    private const string Reason = "yes and no";

    /// <summary>The report without such columns.</summary>
    public static DataReport Fit(DataReport report, DatasetSpec dataset, RowTable table)
    {
        var width = dataset.Standardize.Kind == "given" ? dataset.Standardize.Mean.Count : dataset.ModelInputs;
        var isFixed = width is not null && width != table.ScaleCount;
        string[] unfit = [.. table.FoundYesNo.Where(column => isFixed || (dataset.Standardize.Kind == "none" && table.HasGaps(column)))];
        if (unfit.Length == 0 || unfit.Length == report.Columns.Count)
        {
            return report;
        }

        var advice = isFixed
            ? "the job fixes the number of features. To learn from it, list all 'features'"
            : "some cells are empty. To learn from it, add 'standardize' or 'require'";
        string[] warnings =
        [
            .. unfit.Select(column => $"{report.Source}: column '{Excerpt.Of(column)}' of yes and no is left out, because {advice}."),
        ];
        return report with
        {
            Columns = [.. report.Columns.Where(column => !unfit.Contains(column.Input))],
            LeftOut = report
                .LeftOut.Concat(unfit.Select(static column => KeyValuePair.Create(column, Reason)))
                .ToDictionary(StringComparer.Ordinal),
            Warnings = [.. report.Warnings, .. warnings],
            WarningsForOthers = [.. report.WarningsForOthers, .. warnings],
        };
    }
}
