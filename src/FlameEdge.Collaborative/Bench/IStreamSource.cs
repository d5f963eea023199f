using FlameEdge.Collaborative.Stored;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Provides streams, from a folder or generated from seeds.</summary>
internal interface IStreamSource
{
    /// <summary>The available datasets, in order.</summary>
    IReadOnlyList<string> Datasets { get; }

    /// <summary>Workloads of a dataset, in order.</summary>
    IReadOnlyList<string> Workloads(string dataset);

    /// <summary>The streams of a workload, one per seed, in order.</summary>
    /// <exception cref="DatasetException">A stream or a data file is missing or broken.</exception>
    IReadOnlyList<SeedStream> Seeds(string dataset, string workload, CancellationToken cancellationToken = default);
}

/// <summary>One seed of a workload.</summary>
internal sealed record SeedStream(int Seed, StreamData Data, StreamWorkload Workload);
