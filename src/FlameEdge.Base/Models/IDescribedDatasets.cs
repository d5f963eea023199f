using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Surveys the datasets that a process can read, and loads their rows by a common description.</summary>
/// <remarks>Safe to call from several workers at once.</remarks>
internal interface IDescribedDatasets
{
    /// <summary>Reads a dataset and reports its contents; null if its rows need no description.</summary>
    /// <exception cref="Diagnostics.DatasetException">The dataset is missing or broken.</exception>
    Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken);

    /// <summary>Loads a dataset's rows.</summary>
    /// <param name="dataset">The dataset to read.</param>
    /// <param name="description">
    /// The description that the workers agreed on. Null for a stored run that has none: each file is then read on its own, by the rules of
    /// version 0.1.0.
    /// </param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="Diagnostics.DatasetException">The dataset is missing, broken or does not fit the description.</exception>
    Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken);

    /// <summary>
    /// Adds the common mean and deviation for <c>pooled</c> and <c>given</c>. If the description has them from the sums that workers
    /// reported, and this process cannot read the same rows, they stay unchanged.
    /// </summary>
    /// <exception cref="Diagnostics.DatasetException">There are no sums, and not all files can be read here.</exception>
    Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken);
}
