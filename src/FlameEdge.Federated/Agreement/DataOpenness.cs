using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>Decides whether a worker can train without the common description of classes, features and scale.</summary>
/// <remarks>Trainers report even if it can, except in a secret job, and in a stored run that began without reports.</remarks>
internal static class DataOpenness
{
    /// <summary>True if the job file alone does not settle the data, so that aggregators must be ready to answer reports.</summary>
    public static bool MayBeOpen(JobPlan plan) => LacksShape(plan.Job) || plan.Workers.Any(worker => MayBeOpen(plan.Job, worker));

    /// <summary>True if the job's text does not settle what one worker learns from.</summary>
    public static bool MayBeOpen(JobSpec job, WorkerPlan worker) => worker.Dataset is { } id && MayBeOpen(job.Datasets[id]);

    /// <summary>True if a worker that has read its file still needs the common description.</summary>
    public static bool IsOpen(JobSpec job, DatasetSpec dataset, DataReport report) =>
        LacksShape(job)
        || report is { Format: not null } or { PredictsInput: true }
        || (report.Shape is null && !report.HasNamedFeatures)
        || report.Window is { IsOfFiles: true }
        || report.Measured?.Any(static label => label.Mean is null) == true
        || (
            report.Labels is not (LabelKind.Bands or LabelKind.Measured)
            && report.NamedClasses is null
            && (report.Labels == LabelKind.Names || report.ClassCount is null)
            && report.Label is not null
        )
        || IsPooled(dataset)
        || (dataset.Source is null && report.Standardize == "pooled");

    // Nothing is known about a dataset on board until it is read.
    private static bool MayBeOpen(DatasetSpec dataset) =>
        dataset.Source is not { } source
        || IsPooled(dataset)
        || source is { HasSamples: true } or { Predicts: PredictionKind.Input }
        || (source.Format == "csv" && (source.Features.Count == 0 || source.Window is not null || !HasSettledLabel(source)));

    // True if the job names the classes, gives bands, or gives the scale of each measured label.
    private static bool HasSettledLabel(SourceSpec source) =>
        source.PredictsNumbers
            ? source.Numbers.All(static label => label.Mean is not null)
            : source.Bands.Count > 0 || source.ClassNames.Count > 0;

    // Agents may hold different files of one pool. Generated data are the same everywhere, unless rows are held out.
    private static bool IsPooled(DatasetSpec dataset) =>
        dataset.Standardize.Kind == "pooled" && (dataset.Source?.Format != "vibration" || dataset.HoldOut > 0);

    // Without evaluation data, the aggregator learns the model's shape from the trainers' reports. A job that only scores
    // always needs them, because its predictor names the columns and classes.
    private static bool LacksShape(JobSpec job) =>
        !job.Method.Learns
        || (
            job.Evaluation is null
            && !job.Graph.Roles.Any(role => role.Program == Programs.Site)
            && (job.Model?.Input is null || job.Model.Classes is null)
        );
}
