using FlameEdge.Channels.InMemory;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Models;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Federated;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Roles;

/// <summary>Sites of which the first meets what the others know, for as long as a test looks on: by default three, and a class.</summary>
internal sealed class RunningSites : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = CancellationTokenSource.CreateLinkedTokenSource(
        TestContext.Current.CancellationToken
    );
    private readonly RecordingObserver _observer = new();
    private readonly Task _run;

    public RunningSites(
        string more = "",
        bool hasDirectory = true,
        MemoryStateStore? state = null,
        MemoryHub? hub = null,
        params string[] workers
    )
        : this(
            CanoeJobs.OfCorners(
                "corners",
                "memory",
                """ "rows-0", "rows-1", "rows-2" """,
                more + """ "batchesPerSecond": 40, """,
                hasDirectory
            ),
            spec => Corners.Stream(spec.Id.Value, spec.Id.Value == "rows-0" ? [0, 1] : [0, 1, 2], after: 60),
            state,
            hub,
            workers
        ) { }

    /// <summary>Sites of any job.</summary>
    public RunningSites(
        string job,
        Func<DatasetSpec, Dataset> load,
        MemoryStateStore? state = null,
        MemoryHub? hub = null,
        params string[] workers
    )
    {
        Plan = Expansion.Expand(JobTexts.Sound(job));
        _run = new InMemoryJob(Plan)
        {
            Load = load,
            State = state ?? new(),
            Hub = hub ?? new(),
            Observer = _observer,
            Workers = workers.Length == 0 ? null : [.. workers.Select(worker => new WorkerId(worker))],
        }.RunAsync(_stopping.Token);
    }

    public const string Endless = """ "batches": 100000, """;

    public JobPlan Plan { get; }

    public IReadOnlyList<string> Lines => _observer.Lines;

    /// <summary>What a worker has told.</summary>
    public CanoeEvent[] Told(string worker) =>
        [.. _observer.Events.Where(entry => entry.Worker.Value == worker).Select(entry => CanoeEvent.Read(entry.Event.Json.Span)!)];

    /// <summary>Waits until a worker has told something, and gives it.</summary>
    public async Task<CanoeEvent> UntilAsync(string worker, Func<CanoeEvent, bool> isIt)
    {
        await Eventually.HoldsAsync(() => _run.IsCompleted || Told(worker).Any(isIt));
        Assert.True(Told(worker).Any(isIt), "the job ended before that");
        return Told(worker).First(isIt);
    }

    /// <summary>Waits for the job's own end.</summary>
    public Task EndAsync() => _run;

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _run.ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        _stopping.Dispose();
    }
}
