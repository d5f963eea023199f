using FlameEdge.Data;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>The pooled scale of a built-in network whose job names none. See <see cref="DatasetSpec.OffersScale"/>.</summary>
/// <remarks>
/// The description holds this choice, and not the job. So a stored run keeps its rows as they were, and a gateway of an older release
/// follows the choice as it follows the scale of a model file.
/// </remarks>
internal static class DefaultScale
{
    /// <summary>True if a worker of the job may offer its sums.</summary>
    public static bool IsOffered(JobSpec job) => job.Datasets.Values.Any(static dataset => dataset.OffersScale);

    /// <summary>True if a report offers its sums.</summary>
    public static bool IsOffered(DataReport report) =>
        report.Standardize == "none" && report.Columns.Any(static column => column.Moments is not null);

    /// <summary>The report without its offer.</summary>
    public static DataReport Withdraw(DataReport report) =>
        IsOffered(report) ? report with { Columns = [.. report.Columns.Select(static column => column with { Moments = null })] } : report;

    /// <summary>The merged description with the pooled scale if all learned datasets offer it, and otherwise without one.</summary>
    /// <param name="known">The description of the model that the run continues; null for none.</param>
    public static DataDescription Choose(DataDescription present, IReadOnlyList<DataReport> reports, DataDescription? known)
    {
        if (!reports.Any(IsOffered))
        {
            return present;
        }

        // Evaluation data offer their sums only in place of the trainers.
        if (reports.FirstOrDefault(static report => report.IsScored && IsOffered(report)) is { } evaluation)
        {
            present = PooledScale.Of(present, [evaluation]);
            reports = [evaluation];
        }

        var continuesUnscaled = known is { Standardize: "none" } && KnownData.Lack(known, present) is null;
        var haveAllSums = reports.All(static report => report.IsScored || IsOffered(report) || report.Standardize == "pooled");
        return haveAllSums && !continuesUnscaled && DescribedFigures.Of(present) is not null
            ? ConstantColumns.Mend(present with { Standardize = "pooled", KeepsScale = true })
            : DescribedFigures.Without(present);
    }
}
