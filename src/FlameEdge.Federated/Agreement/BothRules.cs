using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>Reports on a dataset before a worker knows the <see cref="DataRules"/> of its run. Ordinary files are read once.</summary>
internal static class BothRules
{
    /// <summary>Reports a dataset's content under both the current and the former rules; null if its rows need no description.</summary>
    /// <exception cref="DatasetException">The dataset cannot be read under either set of rules.</exception>
    public static async Task<SourceReport?> SurveyAsync(
        IDescribedDatasets datasets,
        DatasetSpec dataset,
        CancellationToken cancellationToken
    )
    {
        var from = dataset.Id.Value;
        try
        {
            return await datasets.SurveyAsync(dataset, cancellationToken) switch
            {
                null => null,
                { DependsOnRules: true } current when await FormerAsync(datasets, dataset, cancellationToken) is { } former =>
                    new SourceReport(from, former) { Current = current },
                var current => new SourceReport(from, current),
            };
        }
        catch (DatasetException error) when (error.DependsOnRules || error.InnerException is DatasetException { DependsOnRules: true })
        {
            // If the run has the current rules, loading the rows fails with this error.
            if (await FormerAsync(datasets, dataset, cancellationToken) is { } former)
            {
                return new SourceReport(from, former) { IsRefused = true };
            }

            throw;
        }
    }

    /// <summary>
    /// Merges reports into one description under the given rules. Sources that these rules reject are left out, unless all are rejected.
    /// </summary>
    /// <exception cref="DatasetException">All reports contradict each other, or no column can be learned from.</exception>
    public static MergedData Merge(IReadOnlyList<SourceReport> reports, int rules, bool ignoresCase = true)
    {
        var takesAll = rules == DataRules.Former || reports.All(static report => report.IsRefused);
        var merged = DescriptionMerge.Of(
            [.. reports.Where(report => takesAll || !report.IsRefused).Select(report => report.By(rules))],
            ignoresCase
        );
        return merged with { Description = merged.Description with { Rules = rules } };
    }

    private static async Task<DataReport?> FormerAsync(
        IDescribedDatasets datasets,
        DatasetSpec dataset,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await datasets.SurveyAsync(dataset with { Rules = ReadingRules.OfSurvey(DataRules.Former) }, cancellationToken);
        }
        catch (DatasetException)
        {
            return null;
        }
    }
}
