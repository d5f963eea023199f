using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Hosting;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>A worker of a job with its disk, which is started and stopped as its device is.</summary>
/// <param name="fleet">What all have in common.</param>
/// <param name="worker">Its place in the job.</param>
/// <param name="followed">The data that it learns from; null for a directory.</param>
internal sealed class RunningWorker(SimulatedYear fleet, WorkerPlan worker, WatchedMachine? machine)
{
    private readonly Dictionary<ChannelName, IChannel> _channels = [];
    private CancellationTokenSource _stopping = new();
    private Task _run = Task.CompletedTask;
    private long _runs;
    private long _sent;

    public CountedState Disk { get; } = new();

    /// <summary>Bytes that it has sent.</summary>
    public long Sent => _sent + _channels.Values.Sum(static channel => ((IMeteredChannel)channel).Traffic.Sent);

    /// <summary>What others have left standing for it: a card for each that is there.</summary>
    public int Cards => _channels.Values.Sum(static channel => channel.Peers.Count);

    public void Start()
    {
        _stopping = new();
        _run = Task.Run(RunAsync);
    }

    public async Task StopAsync()
    {
        Check();
        await _stopping.CancelAsync();
        await _run.ContinueWith(static _ => { }, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
        Assert.True(_run.IsCanceled, _run.Exception?.ToString());
        _stopping.Dispose();
    }

    /// <summary>Fails where it has ended by itself.</summary>
    public void Check() => Assert.False(_run.IsCompleted, _run.Exception?.ToString() ?? $"{worker.Id} has ended");

    private async Task RunAsync()
    {
        _runs++;
        await using var backend = new MemoryChannelBackend(fleet.Hub);
        foreach (var spec in fleet.Plan.Job.Graph.Channels.Where(spec => worker.Groups.ContainsKey(spec.Name)))
        {
            _channels[spec.Name] = await backend.OpenAsync(EndOf(spec), _stopping.Token);
        }

        var context = new RoleContext
        {
            Plan = fleet.Plan,
            Worker = worker,
            Channels = _channels,
            Engine = new SoftmaxEngine(),
            Training = fleet.Plan.Job.TrainingOf(worker.Role),
            Compute = fleet.Compute,
            LoadAsync = static (dataset, _) => throw new InvalidOperationException($"{dataset} has no rows"),
            Datasets = machine,
            Description = SimulatedYear.Description,
            State = Disk,
            Time = fleet.Clock,
            Observer = fleet.Events,
            Logger = NullLogger.Instance,
        };
        try
        {
            await using var role = StandardRoles.Catalog().Create(worker.Role.Value, context);
            await role.Compose().RunAsync(_stopping.Token);
        }
        finally
        {
            _sent = Sent;
            _channels.Clear();
        }
    }

    private ChannelEndpoint EndOf(ChannelSpec spec)
    {
        var other = spec.OtherThan(worker.Role);
        return new()
        {
            Job = fleet.Plan.Job.Name,
            Channel = spec.Name,
            Group = worker.Groups[spec.Name],
            Self = worker.Id,
            Agent = worker.RunsOn,
            Role = worker.Role,
            OtherRole = other,
            Incarnation = _runs,
            Placement = fleet
                .Plan.Members(spec.Name, worker.Groups[spec.Name], other)
                .Where(member => member.Id != worker.Id)
                .ToDictionary(static member => member.Id, static member => member.RunsOn),
        };
    }
}
