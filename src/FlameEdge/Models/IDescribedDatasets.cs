using FlameEdge.Topology;

namespace FlameEdge.Models.Description;

/// <summary>Surveys the datasets that a process can read, and loads their rows by a common description.</summary>
/// <remarks>Safe to call from several workers at once.</remarks>
public interface IDescribedDatasets
{
    /// <summary>Reads what a dataset holds; null if its rows need no description.</summary>
    /// <exception cref="Diagnostics.DatasetException">It is missing or broken.</exception>
    Task<DataReport?> SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken);

    /// <summary>Loads a dataset's rows.</summary>
    /// <param name="dataset">What to read.</param>
    /// <param name="description">
    /// What the workers agreed on; null for a stored run that has none: each file then counts for itself, by the rules of version 0.1.0.
    /// </param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="Diagnostics.DatasetException">It is missing, broken or does not fit the description.</exception>
    Task<DescribedRows> LoadAsync(DatasetSpec dataset, DataDescription? description, CancellationToken cancellationToken);

    /// <summary>
    /// Adds the common mean and deviation of <c>pooled</c> and <c>given</c>, unless the description has them from sums that devices
    /// reported and this process cannot read the same rows.
    /// </summary>
    /// <exception cref="Diagnostics.DatasetException">There are no sums, and not all files can be read here.</exception>
    Task<DataDescription> CompleteAsync(DatasetSpec dataset, DataDescription description, CancellationToken cancellationToken);
}
