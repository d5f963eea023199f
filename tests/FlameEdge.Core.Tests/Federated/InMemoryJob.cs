using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Hosting;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>A job on the in-memory backend with the tiny test engine; state outlives a run so that a test can resume it.</summary>
internal sealed class InMemoryJob(JobPlan plan)
{
    public IEngine Engine { get; init; } = new SoftmaxEngine();

    public IStateStore State { get; init; } = new MemoryStateStore();

    public IReadOnlyList<WorkerId>? Workers { get; init; }

    public ReplayScript? Replay { get; init; }

    public RoleCatalog Roles { get; init; } = StandardRoles.Catalog();

    public MemoryHub Hub { get; init; } = new();

    public Func<DatasetSpec, Dataset> Load { get; init; } = spec => TestJobs.Rows(spec.Id);

    public IDescribedDatasets? Datasets { get; init; }

    public IStartModel? Start { get; init; }

    public int Cores { get; init; } = 16;

    public bool IsSimulated { get; init; }

    public RecordingObserver Observer { get; init; } = new();

    /// <summary>Takes the lines that an agent would not publish; null leaves them to the observer.</summary>
    public Action<WorkerId, string>? LocalLog { get; init; }

    /// <summary>Stands between workers and the backend.</summary>
    public Func<IChannelBackend, IChannelBackend> Around { get; init; } = static backend => backend;

    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>Runs it on a clock that jumps to the next deadline whenever all workers wait.</summary>
    public Task<RecordingObserver> RunAsync(VirtualClock clock)
    {
        Time = clock;
        return clock.RunAsync(RunAsync(TestContext.Current.CancellationToken));
    }

    public async Task<RecordingObserver> RunAsync(CancellationToken cancellationToken = default)
    {
        await using var backend = new MemoryChannelBackend(Hub);
        var setup = new JobSetup
        {
            Plan = plan,
            Workers = Workers,
            Roles = Roles,
            Engines = [Engine],
            LoadAsync = (spec, _) => Task.FromResult(Load(spec)),
            Datasets = Datasets,
            State = State,
            Backends = new Dictionary<string, IChannelBackend> { ["memory"] = Around(backend) },
            Observer = Observer,
            LocalLog = LocalLog,
            Replay = Replay,
            Start = Start,
            IsSimulated = IsSimulated,
            Time = Time,
            ComputeLimit = Cores,
        };
        await new JobRunner(setup).RunAsync(cancellationToken);
        return Observer;
    }
}
