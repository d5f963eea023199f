using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Hosting.Agents;

/// <summary>What all parts of a running agent share.</summary>
internal sealed class AgentCore(FleetAgentSetup setup, ComputeGate compute, Action changed)
{
    private static readonly TimeSpan s_clearBound = TimeSpan.FromSeconds(3);
    private readonly Lock _gate = new();
    private readonly List<(JobId Job, WorkerId Worker)> _running = [];
    private long _taskReads;
    private int _contentEnds;

    public FleetAgentSetup Setup { get; } = setup;

    public AgentId Agent { get; } = new(setup.Facts.Birth.Agent);

    /// <summary>Which run of the agent this is.</summary>
    public long Incarnation { get; set; }

    /// <summary>What it is at present.</summary>
    public AgentFacts Facts { get; set; } = setup.Facts;

    /// <summary>Where all its workers compute.</summary>
    public ComputeGate Compute { get; } = compute;

    /// <summary>Gives back what ended workers had.</summary>
    public MemoryReturn Memory { get; } = MemoryReturn.Shared;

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

    /// <summary>Set by a worker that stopped for want of the broker and may start again when the task was read anew.</summary>
    public bool MustReadTask { get; set; }

    public void TaskWasRead() => Interlocked.Increment(ref _taskReads);

    /// <summary>Counts a worker as running where nothing holds it: judged and counted in one, so that two do not take the last place together.</summary>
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

    /// <summary>Something that the agent's state tells has changed.</summary>
    public void Changed() => changed();

    /// <summary>Workers have ended rounds that the agent has not told of yet.</summary>
    public volatile bool HasNewRounds;

    /// <summary>An incarnation for an end of a <c>spec</c> channel: above all of former runs of the agent, and of this one.</summary>
    public long NextContentIncarnation() => (Incarnation << 24) + Interlocked.Increment(ref _contentEnds);

    /// <summary>Takes down what an aggregator of a job reported from here.</summary>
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
                // A broker that is away forgets it or keeps it; neither harms.
            }
        }
    }

    /// <summary>Publishes an event once. It is lost if the broker does not take it within the limit.</summary>
    public Task SayAsync(BulletinTopic topic, AgentEvent happened, TimeSpan limit, CancellationToken cancellationToken) =>
        Setup
            .TryPostAsync(topic, FleetJson.Write(happened, FleetJson.Default.AgentEvent), limit, cancellationToken)
            .IgnoreCancellationAsync();
}
