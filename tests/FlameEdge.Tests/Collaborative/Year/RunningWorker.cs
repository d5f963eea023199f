using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Hosting;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>A worker of a job with its disk, which is started and stopped as its device is.</summary>
/// <param name="fleet">What all have in common.</param>
/// <param name="worker">Its place in the job.</param>
/// <param name="followed">The data that it learns from; null for a directory.</param>
internal sealed class RunningWorker(SimulatedYear fleet, WorkerPlan worker, IFollowedDatasets? followed)
{
    private readonly Dictionary<ChannelName, IChannel> channels = [];
    private CancellationTokenSource stopping = new();
    private Task run = Task.CompletedTask;
    private long runs;
    private long sent;

    public CountedState Disk { get; } = new();

    /// <summary>Bytes that it has sent.</summary>
    public long Sent => sent + channels.Values.Sum(static channel => ((IMeteredChannel)channel).Traffic.Sent);

    /// <summary>What others have left standing for it: a card for each that is there.</summary>
    public int Cards => channels.Values.Sum(static channel => channel.Peers.Count);

    public void Start()
    {
        stopping = new();
        run = Task.Run(RunAsync);
    }

    public async Task StopAsync()
    {
        Check();
        await stopping.CancelAsync();
        await run.ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        Assert.True(run.IsCanceled, run.Exception?.ToString());
        stopping.Dispose();
    }

    /// <summary>Fails where it has ended by itself.</summary>
    public void Check() => Assert.False(run.IsCompleted, run.Exception?.ToString() ?? $"{worker.Id} has ended");

    private async Task RunAsync()
    {
        runs++;
        await using var backend = new MemoryChannelBackend(fleet.Hub);
        foreach (var spec in fleet.Plan.Job.Graph.Channels.Where(spec => worker.Groups.ContainsKey(spec.Name)))
        {
            channels[spec.Name] = await backend.OpenAsync(EndOf(spec), stopping.Token);
        }

        var context = new RoleContext
        {
            Plan = fleet.Plan,
            Worker = worker,
            Channels = channels,
            Engine = new SoftmaxEngine(),
            Training = fleet.Plan.Job.TrainingOf(worker.Role),
            Compute = fleet.Compute,
            LoadAsync = static (dataset, _) => throw new InvalidOperationException($"{dataset} has no rows"),
            Followed = followed,
            Description = SimulatedYear.Description,
            State = Disk,
            Time = fleet.Clock,
            Observer = fleet.Events,
            Logger = NullLogger.Instance,
        };
        try
        {
            await using var role = StandardRoles.Catalog().Create(worker.Role.Value, context);
            await role.Compose().RunAsync(stopping.Token);
        }
        finally
        {
            sent = Sent;
            channels.Clear();
        }
    }

    private ChannelEndpoint EndOf(ChannelSpec spec)
    {
        var other = spec.OtherThan(worker.Role);
        return new()
        {
            Job = fleet.Plan.Job.Name, Channel = spec.Name, Group = worker.Groups[spec.Name], Self = worker.Id, Agent = worker.RunsOn, Role = worker.Role, OtherRole = other, Incarnation = runs,
            Placement = fleet.Plan.Members(spec.Name, worker.Groups[spec.Name], other).Where(member => member.Id != worker.Id).ToDictionary(static member => member.Id, static member => member.RunsOn),
        };
    }
}
