using System.Collections.Concurrent;
using System.Threading.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.CurrentModels;
using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.CurrentModels;

/// <summary>A controller whose versions the test sets.</summary>
internal sealed class ScriptedVersions : IJobVersions
{
    private readonly Channel<JobStatus?> _states = Channel.CreateUnbounded<JobStatus?>();

    public bool IsConnected { get; set; } = true;

    /// <summary>The predictor of each name. Fetching another name fails as if the controller were away.</summary>
    public ConcurrentDictionary<string, Task<byte[]>> Predictors { get; } = new(StringComparer.Ordinal);

    public ConcurrentQueue<string> Fetched { get; } = new();

    public IReadOnlyList<ListedResult> Results { get; set; } = [];

    public static JobVersion Version(string name, VersionState state, string? group = null) =>
        new()
        {
            Name = name,
            State = state,
            Group = group,
        };

    public void Post(params JobVersion[] versions) => Post(versions, versions.Length);

    public void Post(JobVersion[]? versions, int? count) =>
        _states.Writer.TryWrite(
            new()
            {
                Job = "presses",
                Generation = "0123456789ab",
                State = JobPhase.Completed,
                Controller = "controller",
                Epoch = 1,
                Versions = versions,
                VersionCount = count,
            }
        );

    public void Delete() => _states.Writer.TryWrite(null);

    public IAsyncEnumerable<JobStatus?> WatchAsync(CancellationToken cancellationToken) => _states.Reader.ReadAllAsync(cancellationToken);

    public Task<IReadOnlyList<ListedResult>> ListAsync(CancellationToken cancellationToken) => Task.FromResult(Results);

    public async Task<ReadOnlyMemory<byte>> FetchAsync(string name, CancellationToken cancellationToken)
    {
        Fetched.Enqueue(name);
        return await (Predictors.GetValueOrDefault(name) ?? throw new ChannelException("the controller does not answer"));
    }
}
