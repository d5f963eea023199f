using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>Passes the size of the model's input to the datasets, so that pictures are resized to it.</summary>
internal sealed class ModelSamples(IDescribedDatasets datasets, Lazy<IReadOnlyList<int>?> sample, ModelSpec? model) : IDescribedDatasets
{
    /// <inheritdoc cref="DatasetSpec.KeepsGaps"/>
    public Lazy<bool> KeepsGaps { get; init; } = new(false);

    /// <summary>The sizes of one sample of a job's model, found on demand.</summary>
    public static Lazy<IReadOnlyList<int>?> Of(JobSpec job, IEnumerable<IEngine> engines) =>
        new(() => job.Model is { } model ? model.Input ?? engines.OfType<IModelInputs>().FirstOrDefault()?.SampleOf(model) : null);

    /// <summary>A dataset as this model reads it.</summary>
    public static DatasetSpec For(DatasetSpec dataset, ModelSpec? model, Lazy<IReadOnlyList<int>?> sample) =>
        dataset with
        {
            ModelSample = sample,
            TakesPlanes = model is { TakesPlanes: true },
            IsReadOnce = model is { Method.ReadsRowsOnce: true },
        };

    /// <summary>The setup's datasets, for its model; null if it has none, or if a user's own loop reads them.</summary>
    public static IDescribedDatasets? Of(JobSetup setup) =>
        setup is { Datasets: { } datasets, Plan.Job.Method.RunsUserCode: false }
            ? new ModelSamples(datasets, Of(setup.Plan.Job, setup.Engines), setup.Plan.Job.Model)
            {
                KeepsGaps = new(() =>
                    setup.Plan.Job.Model is { Method.Learns: false } file
                    && setup.Engines.OfType<IModelInputs>().Any(engine => engine.KnowsGaps(file))
                ),
            }
            : null;

    /// <inheritdoc/>
    public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        datasets.SurveyAsync(For(dataset, model, sample), cancellationToken);

    /// <inheritdoc/>
    public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
        datasets.LoadAsync(For(dataset, model, sample) with { KeepsGaps = KeepsGaps.Value }, description, cancellationToken);

    /// <inheritdoc/>
    public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
        datasets.CompleteAsync(dataset with { IsReadOnce = model is { Method.ReadsRowsOnce: true } }, description, cancellationToken);
}
