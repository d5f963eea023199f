using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Surveys only the datasets that are on this machine.</summary>
/// <param name="surveyed">Called after each survey, also after one that has failed.</param>
internal sealed class LocalDatasets(IDescribedDatasets files, RemoteData remote, Action surveyed) : IDescribedDatasets
{
    public async Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        try
        {
            return remote.Datasets.Contains(dataset.Id) ? null : await files.SurveyAsync(dataset, cancellationToken);
        }
        finally
        {
            surveyed();
        }
    }

    public Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken) =>
        files.LoadAsync(dataset, description, cancellationToken);

    public Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken) =>
        files.CompleteAsync(dataset, description, cancellationToken);
}
