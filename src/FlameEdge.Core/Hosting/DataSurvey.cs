using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>What a process found in the datasets of a job.</summary>
/// <param name="Reports">In the order of the plan's workers, the evaluation data last.</param>
/// <param name="Faults">Datasets that cannot be read, with the reason.</param>
internal sealed record DataSurvey(IReadOnlyList<SourceReport> Reports, IReadOnlyDictionary<DatasetId, string> Faults)
{
    /// <summary>Reads every dataset that a worker learns from, and the evaluation data.</summary>
    /// <param name="stored">The description of a run that has begun; null for a new run.</param>
    /// <param name="parallelism">The number of datasets that are read at the same time.</param>
    public static async Task<DataSurvey> OfAsync(
        JobPlan plan,
        IDescribedDatasets datasets,
        DataDescription? stored,
        int parallelism,
        CancellationToken cancellationToken
    )
    {
        List<SourceReport> reports = [];
        Dictionary<DatasetId, string> faults = [];
        List<DatasetSpec> learned =
        [
            .. plan.Workers.Select(worker => worker.Dataset).OfType<DatasetId>().Distinct().Select(id => plan.Job.Datasets[id]),
        ];

        // The reports carry sums over the training rows, because a pool's files also contain held-out rows, and telemetry has no files.
        var isPartial = learned.Exists(dataset => dataset.HoldOut > 0 || dataset.Source is null);
        IEnumerable<DatasetSpec> all = learned.Select(dataset => dataset with { ReportsSums = isPartial || dataset.OffersScale });
        if (EvaluationData.SpecOf(plan) is { } scored && !learned.Exists(other => other.Id == scored.Id))
        {
            all = all.Append(scored with { ReportsSums = SecretScale.IsOfEvaluation(plan) });
        }

        foreach (var batch in all.Chunk(parallelism))
        {
            foreach (
                var (id, reading) in Array.ConvertAll(batch, dataset =>
                    (dataset.Id, ReportAsync(plan, datasets, dataset, stored, cancellationToken))
                )
            )
            {
                try
                {
                    reports.AddRange(await reading is { } report ? [report] : []);
                }
                catch (DatasetException error)
                {
                    faults.Add(id, error.Message);
                }
            }
        }

        return new(reports, faults);
    }

    private static async Task<SourceReport?> ReportAsync(
        JobPlan plan,
        IDescribedDatasets datasets,
        DatasetSpec dataset,
        DataDescription? stored,
        CancellationToken cancellationToken
    )
    {
        var ruled = dataset with { Rules = ReadingRules.OfSurvey(stored?.Rules ?? DataRules.Current) };

        // The scale of such a dataset comes from its pool's files. Its own sums only serve to compare the sites.
        var isOnlyCompared =
            stored is null
            && plan.Job.Datasets.Count > 1
            && dataset is { ReportsSums: false, IsScored: false, Standardize.Kind: "pooled", Source.Format: "csv" };
        if (await datasets.SurveyAsync(isOnlyCompared ? ruled with { ReportsSums = true } : ruled, cancellationToken) is not { } report)
        {
            return null;
        }

        if (isOnlyCompared)
        {
            report = report with
            {
                ComparedColumns = report.Columns,
                Columns = [.. report.Columns.Select(static column => column with { Moments = null })],
                Moments = null,
            };
        }

        var shared = HeldScores.IsSecret(plan.Job) && !dataset.IsScored ? LabelMerge.WithoutSums(report) : report;
        shared = stored is null ? SecretScale.Withhold(plan, shared) : shared;
        return new(dataset.Id.Value, CanoeClasses.AddTo(shared, plan.Job));
    }
}
