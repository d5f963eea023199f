using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated;
using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Onnx;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.OnlyScoring;

/// <summary>Runs each worker of a job file with its own runner and state, as on a fleet.</summary>
internal sealed class ApartRun(string jobFile) : IJobObserver
{
    private readonly JobPlan _plan = JobFile.Read(jobFile, [], Programs.BuiltIn).Plan!;
    private readonly Dictionary<WorkerId, MemoryStateStore> _states = [];

    /// <summary>The top aggregator's snapshot from before its first round has ended.</summary>
    public Task<byte[]?>? FirstSnapshot { get; private set; }

    private WorkerId Top => _plan.Top!.Id;

    public Task<byte[]?> SnapshotAsync() => Snapshots.TakeAsync(_states[Top], Top, CancellationToken.None);

    /// <summary>Gives the top aggregator a new state with this snapshot. The other workers keep theirs.</summary>
    public Task MoveTopAsync(byte[]? snapshot)
    {
        _states[Top] = new();
        return RunSnapshot.PutAsync(_states[Top], Top, snapshot, CancellationToken.None);
    }

    public async Task<JobEnd> RunAsync()
    {
        await using var backend = new MemoryChannelBackend(new MemoryHub());
        var observer = new RecordingObserver();
        var loader = new DatasetLoader();
        foreach (var worker in _plan.Workers)
        {
            _states.TryAdd(worker.Id, new());
        }

        var setups = _plan.Workers.Select(worker => new JobSetup
        {
            Plan = _plan,
            Workers = [worker.Id],
            Roles = StandardRoles.Catalog(),
            Engines = [new OnnxEngine()],
            LoadAsync = (spec, _) => Task.FromResult(loader.Load(spec)),
            Datasets = new FileDatasets(loader),
            State = _states[worker.Id],
            Backends = new Dictionary<string, IChannelBackend>(StringComparer.Ordinal) { ["mqtt"] = backend },
            Observer = new ObserverGroup(observer, this),
        });
        await Task.WhenAll(setups.Select(static setup => new JobRunner(setup).RunAsync(TestContext.Current.CancellationToken)));
        return observer.End!;
    }

    // A state in memory answers at once.
    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected)
    {
        if (worker == Top)
        {
            FirstSnapshot ??= SnapshotAsync();
        }
    }

    public void Say(WorkerId worker, string line) { }

    public void RoundEnded(WorkerId worker, RoundResult round) { }

    public void JobEnded(WorkerId worker, JobEnd end) { }
}
