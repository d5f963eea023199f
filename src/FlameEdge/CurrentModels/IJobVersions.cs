using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.Models;

namespace FlameEdge.CurrentModels;

/// <summary>What a fleet knows about the versions of one job.</summary>
internal interface IJobVersions
{
    /// <summary>True while the broker is reached.</summary>
    bool IsConnected { get; }

    /// <summary>The program's engines, for versions that need a module.</summary>
    IReadOnlyList<IEngine> Engines => [];

    /// <summary>Streams each status of the job, and null when it is deleted. It waits for the broker and for the job.</summary>
    IAsyncEnumerable<JobStatus?> WatchAsync(CancellationToken cancellationToken);

    /// <summary>Fetches the job's results with all their versions.</summary>
    Task<IReadOnlyList<ListedResult>> ListAsync(CancellationToken cancellationToken);

    /// <summary>Fetches the predictor of a version, or the job's own for the job's name.</summary>
    Task<ReadOnlyMemory<byte>> FetchAsync(string name, CancellationToken cancellationToken);
}
