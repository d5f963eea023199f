using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>Runs workers of a job in this process until the job is over. If one worker fails, all stop.</summary>
internal sealed class JobRunner(JobSetup setup)
{
    /// <summary>The collection that every worker writes to when it starts, except in a simulation.</summary>
    internal const string Incarnations = "incarnations";

    private readonly ConcurrentDictionary<WorkerId, IReadOnlyList<IChannel>> _open = new();
    private readonly JobData _data = new(setup with { Datasets = ModelSamples.Of(setup) });
    private readonly ObserverGroup _observer = new(setup.Observer, new RoundMetrics(setup.Plan.Job.Name));
    private volatile JobPlan _plan = setup.Plan;
    private JobPlan _planOfRoles = setup.Plan;
    private CoreQueue? _queue;

    /// <summary>The open channels of the workers of this process.</summary>
    public IEnumerable<IChannel> Channels => _open.Values.SelectMany(static channels => channels);

    /// <summary>The job's data, as far as this process has read them.</summary>
    public JobData Data => _data;

    /// <summary>Completes when all workers of this process have finished.</summary>
    /// <exception cref="InvalidOperationException">The setup has no engine.</exception>
    /// <exception cref="FlameEdgeException">The run fails because of the job, its data, its state, a peer or the broker.</exception>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (setup.Engines.Count == 0)
        {
            throw new InvalidOperationException(
                $"{nameof(JobSetup)}.{nameof(JobSetup.Engines)} is empty; give it at least one engine, such as OnnxEngine"
            );
        }

        await CallerThread.LeaveAsync();
        var workers = Chosen();
        WorkerLosses.Require(setup, workers);
        _planOfRoles = await ModelRules.ApplyAsync(setup, cancellationToken);
        if (workers.Count == setup.Plan.Workers.Count)
        {
            await _data.AgreeAsync(cancellationToken);
            workers.RemoveAll(worker => _data.Absences.ContainsKey(worker.Id));
        }

        await using var loops = new WorkerLoops(setup);
        await loops.StartAsync(workers, cancellationToken);
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var own = setup.Compute is null ? new ComputeGate(setup.ComputeLimit) { UsesPool = setup.IsSimulated } : null;
        var compute = setup.Compute ?? own!; // Without a shared gate, the runner has created its own.
        using var simulation = setup.IsSimulated ? new SharedModels() : null;
        _queue = workers.Count + _data.Absences.Count == setup.Plan.Workers.Count ? QueueOf(workers, compute) : null;
        Exception? first = null;
        var tops = workers.Count(setup.Plan.IsTop);
        await Task.WhenAll(workers.Select(worker => Task.Run(() => GuardAsync(worker), CancellationToken.None)));
        cancellationToken.ThrowIfCancellationRequested();
        if (first is not null)
        {
            System.Runtime.ExceptionServices.ExceptionDispatchInfo.Throw(first);
        }

        async Task GuardAsync(WorkerPlan worker)
        {
            try
            {
                await RunWorkerAsync(worker, compute, simulation, loops.Of(worker.Id), stopping.Token);
                Interlocked.Add(ref tops, setup.Plan.IsTop(worker) ? -1 : 0);
            }
            catch (JobFailedException late)
                when (late is { IsTimeout: true, LacksMessages: false } && Volatile.Read(ref tops) == 0 && workers.Exists(setup.Plan.IsTop))
            {
                // The job ended before this worker started. That happens on a busy machine when a job is resumed after its last round.
            }
            catch (OperationCanceledException) when (stopping.IsCancellationRequested)
            {
                // Another worker has failed, or the user has cancelled.
            }
            catch (Exception error)
            {
                Interlocked.CompareExchange(ref first, error, null);
                await stopping.CancelAsync();
            }
        }
    }

    /// <summary>
    /// Passes a new plan to the workers of this process, after other workers have joined, left or moved. They use it from their next round
    /// on. Can be called at any time.
    /// </summary>
    public async Task PlaceAsync(JobPlan latest, CancellationToken cancellationToken)
    {
        await CallerThread.LeaveAsync();
        _plan = latest;
        foreach (var channel in Channels)
        {
            await PlaceAsync(channel, latest, cancellationToken);
        }
    }

    private static async Task PlaceAsync(IChannel channel, JobPlan latest, CancellationToken cancellationToken)
    {
        if (channel is IPlacedChannel placed)
        {
            var planned = PlacementOf(latest, channel.Endpoint);
            await (
                channel.Endpoint.Wanted?.PlaceAsync(placed, planned, cancellationToken) ?? placed.PlaceAsync(planned, cancellationToken)
            );
        }
    }

    private static Dictionary<WorkerId, AgentId> PlacementOf(JobPlan plan, ChannelEndpoint end) =>
        plan.Members(end.Channel, end.Group, end.OtherRole)
            .Where(member => member.Id != end.Self)
            .ToDictionary(member => member.Id, member => member.RunsOn);

    private List<WorkerPlan> Chosen()
    {
        if (setup.Workers is null)
        {
            return [.. setup.Plan.Workers];
        }

        return
        [
            .. setup.Workers.Select(id =>
                setup.Plan.Find(id)
                ?? throw new TopologyException(
                    $"the job has no worker '{id}'; it has {ShortList.Of(setup.Plan.Workers.Select(worker => worker.Id), most: 8)}"
                )
            ),
        ];
    }

    private async Task RunWorkerAsync(
        WorkerPlan worker,
        ComputeGate compute,
        SharedModels? simulation,
        ILoop? loop,
        CancellationToken cancellationToken
    )
    {
        var channels = new Dictionary<ChannelName, IChannel>();
        DataAgreement? agreement = null;
        try
        {
            var ends = EndsOf(worker);
            var incarnation = await NextIncarnationAsync(worker.Id, ends, cancellationToken);
            foreach (var (backend, endpoint) in ends)
            {
                var end = endpoint with { Incarnation = incarnation, Loggers = setup.Loggers };
                channels[endpoint.Channel] = await backend.OpenAsync(end, cancellationToken);
            }

            _open[worker.Id] = [.. channels.Values];
            foreach (var channel in channels.Values)
            {
                // A new placement may have arrived while the channels were being opened.
                await PlaceAsync(channel, _plan, cancellationToken);
            }

            var context = ContextOf(worker, WorkerEngine.Of(setup, worker), channels, compute) with
            {
                Simulation = simulation,
                OwnLoop = loop,
            };
            if (!_data.IsSettled && ModelSamples.Of(setup) is { } datasets)
            {
                agreement = new DataAgreement(
                    setup.Plan,
                    worker,
                    channels,
                    datasets,
                    setup.State,
                    setup.Time,
                    setup.Observer,
                    context.Logger
                )
                {
                    Origin = _data.Origin,
                    LocalLog = setup.LocalLog,
                };
                context = await AgreedAsync(context, agreement, cancellationToken);
            }

            await RunRoleAsync(context, cancellationToken);
        }
        finally
        {
            _open.TryRemove(worker.Id, out _);
            await (agreement?.DisposeAsync() ?? ValueTask.CompletedTask);
            foreach (var channel in agreement?.Channels.Values ?? channels.Values)
            {
                await (channel.Endpoint.Wanted?.DisposeAsync() ?? ValueTask.CompletedTask);
                await channel.DisposeAsync();
            }
        }
    }

    // A site's model is its own, so it takes the scale of the site's dataset, which may differ from the common one.
    private async Task<RoleContext> WithOwnScaleAsync(RoleContext context, CancellationToken cancellationToken) =>
        context is { Role.Program: Programs.Site, Job.Canoe.IsLive: false, Description: { } common, Worker.Dataset: { } id }
        && ModelSamples.Of(setup) is { } datasets
            ? context with
            {
                Description = await new CommonScale(setup.Plan, datasets).OwnAsync(context.Job.Datasets[id], common, cancellationToken),
            }
            : context;

    /// <summary>Runs a worker's role to its end, on data that are agreed.</summary>
    public async Task RunRoleAsync(RoleContext agreed, CancellationToken cancellationToken)
    {
        var context = await WithOwnScaleAsync(await StartDoubts.AddToAsync(agreed, cancellationToken), cancellationToken);
        try
        {
            await using var messages = new MessageChannels(context, setup.Roles.Forms);
            await using var role = setup.Roles.Create(context.Role.Program, context with { Messages = messages });
            await role.Compose().RunAsync(cancellationToken);
            await messages.FinishAsync(cancellationToken);
        }
        catch (Exception error)
            when (error is not (FlameEdgeException or OutOfMemoryException)
                && !cancellationToken.IsCancellationRequested
                && OwnCodeOf(context) is var (kind, name)
            )
        {
            throw new UserCodeException(
                kind,
                name,
                $"'{context.Worker.Id}': the {kind} '{name}' failed with {error.GetType().Name}: {error.Message.TrimEnd('.')}. "
                    + "Correct the program that adds it, or its settings in the job",
                error
            );
        }
    }

    // The user's own role or engine, if the worker has one. Only the user can correct its errors.
    private (string Kind, string Name)? OwnCodeOf(RoleContext context) =>
        setup.Roles.IsOwn(context.Role.Program) ? ("role", context.Role.Program)
        : !BuiltInKinds.Of(BuiltInKinds.Runtime).Contains(context.Engine.Name) ? ("engine", context.Engine.Name)
        : null;

    // Workers of several processes agree on their data over their channels, before any of them trains.
    private async Task<RoleContext> AgreedAsync(RoleContext context, DataAgreement agreement, CancellationToken cancellationToken)
    {
        await agreement.RunAsync(cancellationToken);
        return context with
        {
            Channels = agreement.Channels,
            Description = agreement.Description,
            Reports = () => agreement.Reports,
            Missed = agreement.Missed,
            LoadAsync = (id, token) => agreement.LoadAsync(setup.Plan.Job.Datasets[id], token),
            LoadRowsAsync = agreement.LoadAsync,
        };
    }

    /// <summary>A worker's end of each of its channels.</summary>
    /// <exception cref="TopologyException">This run lacks a channel's backend.</exception>
    public List<(IChannelBackend Backend, ChannelEndpoint Endpoint)> EndsOf(WorkerPlan worker) =>
        [
            .. setup
                .Plan.Job.Graph.Channels.Where(spec => worker.Groups.ContainsKey(spec.Name))
                .Select(spec => (BackendOf(spec), EndpointOf(worker, spec, worker.Groups[spec.Name]))),
        ];

    private IChannelBackend BackendOf(ChannelSpec spec)
    {
        var name = spec.Backend ?? setup.Plan.Job.Backend;
        return setup.Backends.TryGetValue(name, out var backend)
            ? backend
            : throw new TopologyException(
                $"channel '{spec.Name}' asks for the backend '{name}', which this run does not have; "
                    + $"it has {(setup.Backends.Count == 0 ? "none" : string.Join(", ", setup.Backends.Keys))}"
            );
    }

    private CoreQueue? QueueOf(List<WorkerPlan> workers, ComputeGate compute)
    {
        var roles = workers.Where(static worker => worker.Dataset is not null).CountBy(static worker => worker.Role);
        var threads = roles.SelectMany(role => Enumerable.Repeat(setup.Plan.Job.TrainingOf(role.Key).Threads, role.Value));
        return CoreQueue.Of(setup.Time, [.. threads], compute.Limit);
    }

    private ChannelEndpoint EndpointOf(WorkerPlan worker, ChannelSpec spec, GroupName group)
    {
        var other = spec.OtherThan(worker.Role);
        var end = new ChannelEndpoint
        {
            Job = setup.Plan.Job.Name,
            Channel = spec.Name,
            Group = group,
            Self = worker.Id,
            Agent = worker.RunsOn,
            Role = worker.Role,
            OtherRole = other,
            Incarnation = 0,
            Placement = new Dictionary<WorkerId, AgentId>(),
        };

        // Peers are watched on demand only over a broker, where presence is expensive. A direct connection needs presence in advance.
        if (BackendOf(spec).Name == "mqtt" && !setup.Roles.IsOwn(Programs.Site) && ManySites.WatchOnDemand(_plan, worker, spec))
        {
            return end with { Wanted = new(FailureLog.Of(setup.Loggers.CreateLogger<JobRunner>(), $"Watching the peers of {worker.Id}")) };
        }

        var placement = PlacementOf(_plan, end);
        return end with { Placement = placement, IsLeaf = worker.Groups.Count == 1 && placement.Count == 1 };
    }

    /// <summary>The context of a worker, with the data that this process has read.</summary>
    public RoleContext ContextOf(WorkerPlan worker, IEngine engine, Dictionary<ChannelName, IChannel> channels, ComputeGate compute) =>
        new()
        {
            Plan = _planOfRoles,
            LatestPlan = () => _plan,
            Worker = worker,
            Channels = channels,
            Engine = engine,
            Training = setup.Plan.Job.TrainingOf(worker.Role),
            Compute = compute,
            Queue = _queue,
            LoadAsync = (id, token) => _data.LoadAsync(setup.Plan.Job.Datasets[id], token),
            LoadRowsAsync = _data.LoadAsync,
            Datasets = setup.Datasets,
            Floor = setup.Floor,
            HasAllData = setup.Workers is null || setup.Workers.Count == setup.Plan.Workers.Count,
            Description = _data.Description,
            Reports = () => _data.Reports,
            Absences = _data.Absences,
            State = setup.State,
            Time = setup.Time,
            Observer = _observer,
            Logger = setup.Loggers.CreateLogger($"FlameEdge.{worker.Role}"),
            Replay = setup.Replay,
            Start = setup.Start,
            Lacks = setup.Lacks,
            Knows = setup.Knows,
            LearnedAsync = setup.LearnedAsync,
            Lasting = setup.Lasting,
            Route = setup.Route,
            LogLocally = line => setup.LogLocally(worker.Id, line),
        };

    // The incarnation does not come from the clock, which a gateway may lack. It exceeds both the stored number and the number that peers
    // have seen, in case the disk was wiped.
    private async Task<long> NextIncarnationAsync(
        WorkerId worker,
        IEnumerable<(IChannelBackend Backend, ChannelEndpoint Endpoint)> ends,
        CancellationToken cancellationToken
    )
    {
        var key = worker.Value;
        var stored = await setup.State.ReadAsync(Incarnations, key, cancellationToken) is { } json
            ? JsonDocument.Parse(json).RootElement.GetInt64()
            : 0;
        var last = Math.Max(stored, setup.IncarnationFloor);
        foreach (var group in ends.GroupBy(end => end.Backend, end => end.Endpoint))
        {
            if (group.Key is IIncarnationMemory memory)
            {
                last = Math.Max(last, await memory.SeenIncarnationAsync([.. group], cancellationToken));
            }
        }

        // No message of a simulation outlasts its process, and thousands of commits would delay its start.
        if (setup.IsSimulated)
        {
            return last + 1;
        }

        var next = new StateChange(Incarnations, key, System.Text.Encoding.ASCII.GetBytes((last + 1).ToString()));
        await setup.State.CommitAsync(stored == 0 ? [next, DescriptionStore.FirstStartOf(key)] : [next], cancellationToken);
        return last + 1;
    }
}
