namespace FlameEdge.Topology;

/// <summary>One worker of an expanded job.</summary>
public sealed record WorkerPlan
{
    /// <summary>The worker's identity.</summary>
    public required WorkerId Id { get; init; }

    /// <summary>The role that the worker is an instance of.</summary>
    public required RoleName Role { get; init; }

    /// <summary>The dataset that the worker learns from; null if its role consumes no data.</summary>
    public DatasetId? Dataset { get; init; }

    /// <summary>The agent that the job names for the worker; null if it names none.</summary>
    public AgentId? Agent { get; init; }

    /// <summary>The group that the worker joins on each channel of its role. Workers of the same association share one object.</summary>
    public required IReadOnlyDictionary<ChannelName, GroupName> Groups { get; init; }

    /// <summary>The agent that runs the worker: the one that the job names, or else a separate agent named after the worker.</summary>
    public AgentId RunsOn => Agent ?? new AgentId(Id.Value.Replace('_', '-'));
}

/// <summary>A job with all its workers. Thread-safe.</summary>
public sealed class JobPlan(JobSpec job, IReadOnlyList<WorkerPlan> workers)
{
    private readonly Lazy<Dictionary<WorkerId, WorkerPlan>> _byId = new(() => workers.ToDictionary(worker => worker.Id));
    private readonly Lazy<Dictionary<(ChannelName, GroupName, RoleName), List<WorkerPlan>>> _byGroup = new(() => IndexGroups(workers));

    /// <summary>The job.</summary>
    public JobSpec Job { get; } = job;

    /// <summary>All workers, sorted by role name, then by dataset group and dataset, or by replica and association.</summary>
    public IReadOnlyList<WorkerPlan> Workers { get; } = workers;

    /// <summary>The worker with this name, or null.</summary>
    public WorkerPlan? Find(WorkerId id) => _byId.Value.GetValueOrDefault(id);

    /// <summary>The top aggregator of a federated job, or the first peer in a job without an aggregator; null if there is none.</summary>
    public WorkerPlan? Top => Workers.FirstOrDefault(IsTop);

    /// <summary>
    /// True if a worker may report the job's status. Such a worker distributes models or sums with its peers, and fetches no model.
    /// </summary>
    public bool IsTop(WorkerPlan worker) =>
        Job.Graph.Channels.Any(channel =>
            channel.Has(worker.Role, FunctionTags.Distribute) || channel.Has(worker.Role, FunctionTags.RingAllReduce)
        ) && !Job.Graph.Channels.Any(channel => channel.Has(worker.Role, FunctionTags.Fetch));

    /// <summary>
    /// The top aggregators, which fetch no model. A job with experiments side by side has several; one without an aggregator has none.
    /// </summary>
    public IReadOnlyList<WorkerPlan> Servers => [.. Workers.Where(worker => IsTop(worker) && Distributes(worker))];

    /// <summary>A top aggregator and all workers that receive its models, directly or through aggregators.</summary>
    public IReadOnlySet<WorkerId> Experiment(WorkerPlan server)
    {
        var known = new HashSet<WorkerId> { server.Id };
        var open = new Queue<WorkerPlan>([server]);
        while (open.TryDequeue(out var upper))
        {
            foreach (var channel in Job.Graph.Channels.Where(channel => channel.Has(upper.Role, FunctionTags.Distribute)))
            {
                foreach (
                    var lower in Members(channel.Name, upper.Groups[channel.Name], channel.OtherThan(upper.Role))
                        .Where(lower => known.Add(lower.Id))
                )
                {
                    open.Enqueue(lower);
                }
            }
        }

        return known;
    }

    /// <summary>
    /// The workers of <paramref name="role"/> in one group of a channel, in plan order. The first call indexes the whole plan; later calls
    /// are look-ups.
    /// </summary>
    public IReadOnlyList<WorkerPlan> Members(ChannelName channel, GroupName group, RoleName role) =>
        _byGroup.Value.TryGetValue((channel, group, role), out var members) ? members : [];

    private bool Distributes(WorkerPlan worker) => Job.Graph.Channels.Any(channel => channel.Has(worker.Role, FunctionTags.Distribute));

    private static Dictionary<(ChannelName, GroupName, RoleName), List<WorkerPlan>> IndexGroups(IReadOnlyList<WorkerPlan> workers)
    {
        var index = new Dictionary<(ChannelName, GroupName, RoleName), List<WorkerPlan>>();
        foreach (var worker in workers)
        {
            foreach (var (channel, group) in worker.Groups)
            {
                ref var members = ref System.Runtime.InteropServices.CollectionsMarshal.GetValueRefOrAddDefault(
                    index,
                    (channel, group, worker.Role),
                    out _
                );
                (members ??= []).Add(worker);
            }
        }

        return index;
    }
}
