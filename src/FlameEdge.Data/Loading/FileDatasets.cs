using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Models.Loading;

/// <summary>Datasets in files, and generated ones, as a <see cref="DatasetLoader"/> reads them.</summary>
internal sealed class FileDatasets(DatasetLoader loader) : IDescribedDatasets
{
    public Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        loader.ReadAsync<DataReport?>(dataset, ready => ready.Survey(dataset), cancellationToken);

    public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
        loader.ReadAsync(
            dataset,
            ready => description is null ? new DescribedRows(ready.LoadReleased(dataset), []) : ready.Load(dataset, description),
            cancellationToken
        );

    public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
        loader.ReadAsync(dataset, ready => ready.Complete(dataset, description), cancellationToken);
}
