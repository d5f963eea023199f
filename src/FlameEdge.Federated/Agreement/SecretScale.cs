using FlameEdge.Diagnostics;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>The <see cref="DefaultScale"/> of a job whose trainers keep their sums secret. It comes from the evaluation data.</summary>
/// <remarks>A local scale would need no such data, but it learns worse, and each program that predicts would have to supply it.</remarks>
internal static class SecretScale
{
    // Standardized values are seldom larger.
    private const double LargestUsual = 10;

    /// <summary>True if the evaluation data give their scale to all datasets. Rows of a trainer never do.</summary>
    public static bool IsOfEvaluation(JobPlan plan) =>
        plan.Job.Evaluation is { } evaluation
        && HeldScores.IsSecret(plan.Job)
        && plan.Job.Datasets.Values.All(static dataset => dataset.OffersScale)
        && plan.Workers.All(worker => worker.Dataset != evaluation);

    /// <summary>Takes the offer out of a trainer's report, if the job is secret.</summary>
    /// <exception cref="DatasetException">The rows need a scale, and the job has none.</exception>
    public static DataReport Withhold(JobPlan plan, DataReport report)
    {
        if (report.IsScored || !HeldScores.IsSecret(plan.Job) || !DefaultScale.IsOffered(report))
        {
            return report;
        }

        var sums = report.Columns.SelectMany(static column => column.Moments ?? []);
        if (sums.Any(static one => Math.Abs(one.Mean) + one.Deviation > LargestUsual) && !IsOfEvaluation(plan))
        {
            throw new DatasetException(
                $"{report.Source}: the network needs a scale; name other rows as 'evaluation', "
                    + "or write standardize: { mean: …, deviation: … }, local or none. Gateways keep their sums secret in this job"
            );
        }

        return DefaultScale.Withdraw(report) with
        {
            HasFailedReads = false,
        };
    }
}
