using FlameEdge.Data.Code;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Reads the datasets of a program's code for one run of a worker. The agent's loader would keep them for later runs.</summary>
internal sealed class CodeDatasets : IDisposable
{
    private readonly FetchedSources _fetched;
    private readonly DatasetLoader _loader;

    /// <param name="folder">The folder for copies of the rows; null for the system's temporary folder.</param>
    public CodeDatasets(string? folder, TimeProvider time)
    {
        _fetched = new(folder, time);
        _loader = new(_fetched);
    }

    /// <summary>The reader for a dataset: this run's if code gives the rows, else the agent's.</summary>
    public IDescribedDatasets Or(IDescribedDatasets others, DatasetSpec dataset) => HasNoFile(dataset) ? new FileDatasets(_loader) : others;

    /// <summary>Loads a dataset by its own description, with <paramref name="others"/> unless code gives the rows.</summary>
    public Task<Dataset> LoadAsync(
        DatasetSpec dataset,
        Func<DatasetSpec, CancellationToken, Task<Dataset>> others,
        CancellationToken cancellationToken
    ) =>
        HasNoFile(dataset)
            ? _loader.ReadAsync(dataset, ready => ready.Load(dataset), cancellationToken)
            : others(dataset, cancellationToken);

    /// <inheritdoc/>
    public void Dispose() => _fetched.Dispose();

    // The time of a file shows when it must be read again. A custom format without files has no such sign either.
    private static bool HasNoFile(DatasetSpec dataset) => dataset.Source is { Code: not null } or { Own: not null, Paths: [] };
}
