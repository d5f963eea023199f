using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Agent;

/// <summary>The state and services that all parts of a running agent share.</summary>
internal sealed class AgentCore(FleetAgentSetup setup, ComputeGate compute, Action changed)
{
    private static readonly TimeSpan s_clearBound = TimeSpan.FromSeconds(3);
    private readonly Lock _gate = new();
    private readonly List<(JobId Job, WorkerId Worker)> _running = [];
    private long _taskReads;
    private int _contentEnds;

    public FleetAgentSetup Setup { get; } = setup;

    public AgentId Agent { get; } = new(setup.Facts.Birth.Agent);

    /// <summary>The number of this run of the agent.</summary>
    public long Incarnation { get; set; }

    /// <summary>The agent's current facts.</summary>
    public AgentFacts Facts { get; set; } = setup.Facts;

    /// <summary>The gate that limits the computing of all its workers.</summary>
    public ComputeGate Compute { get; } = compute;

    /// <summary>Releases the memory of workers that have ended.</summary>
    public MemoryReturn Memory => Setup.Memory;

    /// <summary>The folders of its jobs.</summary>
    public KeptJobs Kept => field ??= new(this);

    /// <summary>Lets one worker at a time change the agent's own store.</summary>
    public AsyncLock LastingGate { get; } = new();

    /// <summary>How often a task was read in this session.</summary>
    public long TaskReads => Interlocked.Read(ref _taskReads);

    /// <summary>Workers that run, in the order in which they began.</summary>
    public IReadOnlyCollection<(JobId Job, WorkerId Worker)> Running
    {
        get
        {
            lock (_gate)
            {
                return [.. _running];
            }
        }
    }

    /// <summary>
    /// Set by a worker that stopped because the broker was unreachable. It may start again after the task has been read again.
    /// </summary>
    public bool MustReadTask { get; set; }

    public void TaskWasRead() => Interlocked.Increment(ref _taskReads);

    /// <summary>
    /// Counts a worker as running unless <paramref name="judge"/> holds it back. Both happen under one lock, so two workers cannot take the
    /// last place.
    /// </summary>
    public T? Start<T>(JobId job, WorkerId worker, Func<T?> judge)
        where T : class
    {
        lock (_gate)
        {
            var hold = judge();
            if (hold is null)
            {
                _running.Add((job, worker));
            }

            return hold;
        }
    }

    public void Stopped(JobId job, WorkerId worker)
    {
        lock (_gate)
        {
            _running.Remove((job, worker));
        }
    }

    /// <summary>Signals that the agent's published state has changed.</summary>
    public void Changed() => changed();

    /// <summary>True if workers have ended rounds that the agent has not published yet.</summary>
    public volatile bool HasNewRounds;

    /// <summary>
    /// A new incarnation for an end of a <c>spec</c> channel. It exceeds all earlier ones, including those of earlier runs.
    /// </summary>
    public long NextContentIncarnation() => (Incarnation << 24) + Interlocked.Increment(ref _contentEnds);

    /// <summary>Clears the retained state and round that a job's aggregator published from this agent.</summary>
    public async Task ClearNoticesOfAsync(JobId job)
    {
        foreach (var kind in new[] { BulletinKind.State, BulletinKind.Round })
        {
            using var bound = new CancellationTokenSource(s_clearBound, Setup.Time);
            try
            {
                await Setup.Bulletin.ClearAsync(BulletinTopic.OfJob(job, Agent, kind), bound.Token);
            }
            catch (Exception exception) when (exception is Diagnostics.ChannelException or OperationCanceledException)
            {
                // An unreachable broker may keep the message, which does no harm.
            }
        }
    }

    /// <summary>Publishes an event once. It is lost if the broker does not take it within the limit.</summary>
    public Task PublishEventAsync(BulletinTopic topic, AgentEvent happened, TimeSpan limit, CancellationToken cancellationToken) =>
        Setup
            .TryPostAsync(topic, FleetJson.Write(happened, FleetJson.Default.AgentEvent), limit, cancellationToken)
            .IgnoreCancellationAsync();
}
