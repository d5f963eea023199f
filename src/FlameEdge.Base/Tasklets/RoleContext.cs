using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Tasklets.Messages;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tasklets;

/// <summary>The context of a role's program: its place in the job, its channels, its data, an engine, stored state and a clock.</summary>
public sealed record RoleContext
{
    /// <summary>The job and all its workers, as they were when this worker started.</summary>
    public required JobPlan Plan { get; init; }

    /// <summary>Returns the current plan if workers can join, leave or move while the job runs; otherwise null.</summary>
    public Func<JobPlan>? LatestPlan { get; init; }

    /// <summary>This worker.</summary>
    public required WorkerPlan Worker { get; init; }

    /// <summary>This worker's end of each of its role's channels, opened but not joined.</summary>
    public required IReadOnlyDictionary<ChannelName, IChannel> Channels { get; init; }

    /// <summary>The engine that trains and scores models.</summary>
    public required IEngine Engine { get; init; }

    /// <summary>The gate through which all workers of the process train and score.</summary>
    public required ComputeGate Compute { get; init; }

    /// <summary>The trainers' queue for the cores; null if they need none, or if this process runs only a part of the job.</summary>
    internal CoreQueue? Queue { get; init; }

    /// <summary>How long a worker waits for an online aggregator's next message. A round takes longer while trainers queue.</summary>
    internal TimeSpan LongestSilence => (Job.Rounds.Deadline * ((Queue?.Turns ?? 1) + 1)) + Job.Rounds.Patience;

    /// <summary>How this worker trains: the job's settings with those of its role.</summary>
    public required TrainingSpec Training { get; init; }

    /// <summary>Loads a dataset of the job. A second call returns the same data at once.</summary>
    public required Func<DatasetId, CancellationToken, Task<Dataset>> LoadAsync { get; init; }

    /// <summary>Loads the rows of a dataset that differs from the job's, such as those that are held out.</summary>
    internal Func<DatasetSpec, CancellationToken, Task<Dataset>> LoadRowsAsync { get; init; } =
        static (dataset, _) => throw new DatasetException($"dataset '{dataset.Id}' cannot be loaded here");

    /// <summary>The started loop of the user, for a worker that trains a model of kind <c>own</c>; else null.</summary>
    internal ILoop? OwnLoop { get; init; }

    /// <summary>Writes a line for the people at this machine. Unlike a line for the observer, it is never published.</summary>
    internal Action<string> LogLocally { get; init; } = static _ => { };

    /// <summary>The datasets that this process reads or collects; null if it only has <see cref="LoadAsync"/>.</summary>
    internal IDescribedDatasets? Datasets { get; init; }

    /// <summary>The fewest rows that a message may rest on; none outside an agent.</summary>
    internal RowFloor Floor { get; init; }

    /// <summary>The models that the trainers of a simulation share; null in a run that stores its updates.</summary>
    internal SharedModels? Simulation { get; init; }

    /// <summary>True if a resumed run computes its last rounds again, with the same bits. It then needs no stored updates.</summary>
    internal bool RepeatsRounds => State is IPacedState;

    /// <summary>False if an update is stored only where the job reads it again.</summary>
    internal bool StoresUpdates => Simulation is null && !RepeatsRounds;

    /// <summary>The store for an aggregator's updates of a round. A robust rule always reads them from there.</summary>
    internal IStateStore UpdateState => StoresUpdates || Job.Robust is not null ? State : NoState.Instance;

    /// <summary>True if this process runs all workers of the job, and so has the data of all.</summary>
    internal bool HasAllData { get; init; }

    /// <summary>Classes, features and preprocessing that all workers of the job agreed on; null if there was nothing to agree on.</summary>
    public DataDescription? Description { get; init; }

    /// <summary>Returns the reports of the job's datasets that this process knows.</summary>
    internal Func<IReadOnlyList<SourceReport>> Reports { get; init; } = static () => [];

    /// <summary>The run's description, with a summary of each dataset reported so far.</summary>
    internal DescribedData? Data =>
        Description is { } description
            ? new(
                description,
                Reports().ToDictionary(source => source.From, source => DescribedDataset.Of(source.Report), StringComparer.Ordinal)
            )
            : null;

    /// <summary>Workers that cannot take part in this run because of their data, with the reason: no worker waits for them.</summary>
    internal IReadOnlyDictionary<WorkerId, string> Absences { get; init; } = new Dictionary<WorkerId, string>();

    /// <summary>Workers that did not come while the others agreed on their data: the first round does not wait for them again.</summary>
    internal IReadOnlySet<WorkerId> Missed { get; init; } = new HashSet<WorkerId>();

    /// <summary>Durable documents and blobs; keys begin with the worker's id.</summary>
    public required IStateStore State { get; init; }

    /// <summary>The agent's own store; null outside a fleet.</summary>
    internal LastingState? Lasting { get; init; }

    /// <inheritdoc cref="MessageRoute"/>
    internal MessageRoute Route { get; init; } = MessageRoute.OfRun;

    /// <summary>Called after each round or batch that the worker has finished.</summary>
    internal Func<CancellationToken, Task> LearnedAsync { get; init; } = static _ => Task.CompletedTask;

    /// <summary>Clock and timers.</summary>
    public required TimeProvider Time { get; init; }

    /// <summary>Makes all commits durable. A run whose state cannot be written must fail before it has results.</summary>
    internal Task FlushStateAsync() => (State as IPacedState)?.FlushAsync() ?? Task.CompletedTask;

    /// <summary>Receives what this worker reports.</summary>
    public required IJobObserver Observer { get; init; }

    /// <summary>Reports what this worker lacks while it runs, for <c>job show</c> and the dashboard. Null if nothing.</summary>
    internal Action<string?> Lacks { get; init; } = static _ => { };

    /// <summary>Reports what a live site knows of each class, for <c>job show</c> and the dashboard.</summary>
    internal Action<IReadOnlyList<SiteClass>> Knows { get; init; } = static _ => { };

    /// <summary>This worker's log.</summary>
    public required ILogger Logger { get; init; }

    /// <summary>A former result whose verdicts are to be repeated; null for a new run.</summary>
    public ReplayScript? Replay { get; init; }

    /// <summary>The model that a top aggregator starts from; null for one from the job's seed.</summary>
    internal IStartModel? Start { get; init; }

    /// <summary>Why the run has not begun with the model of the last run. Its end reports these lines.</summary>
    internal List<string> StartDoubts { get; init; } = [];

    /// <summary>The channels that carry the role's own records; null if no <c>JobRunner</c> runs the role.</summary>
    internal MessageChannels? Messages { get; init; }

    /// <summary>The job.</summary>
    public JobSpec Job => Plan.Job;

    /// <summary>The spec of this worker's role.</summary>
    public RoleSpec Role => Job.Graph.Roles.First(role => role.Name == Worker.Role);

    /// <summary>The channel on which this role has the function tag.</summary>
    /// <exception cref="TopologyException">No channel, or several, carry the tag for this role.</exception>
    /// <exception cref="InvalidOperationException">The channel carries records: see <see cref="MessagesOf"/>.</exception>
    public IChannel ChannelOf(string tag)
    {
        var channel = Tagged(tag);
        return Messages?.Has(channel) == true
            ? throw new InvalidOperationException(
                $"Channel '{channel.Endpoint.Channel}' carries records. Use MessagesOf(\"{tag}\"), or send bytes from a class with IRole"
            )
            : channel;
    }

    /// <summary>Joins the channel on which this role has the function tag, to send and receive records of your own.</summary>
    /// <returns>The same object at each call. The role at the other end must use this method too.</returns>
    /// <exception cref="TopologyException">No channel, or several, carry the tag for this role. Or a built-in role is its peer.</exception>
    /// <exception cref="InvalidOperationException">This context does not come from a running job.</exception>
    public MessageChannel MessagesOf(string tag) =>
        Messages?.Open(Tagged(tag))
        ?? throw new InvalidOperationException("Only a running job carries messages. Run the role with FlameEdgeJob or JobRunner");

    /// <summary>The channel on which this role has the function tag; null if there is none.</summary>
    internal IChannel? FindChannel(string tag) => Job.Graph.Channels.Any(channel => channel.Has(Worker.Role, tag)) ? ChannelOf(tag) : null;

    /// <summary>How updates are written on <paramref name="channel"/>.</summary>
    public UpdateCodec UpCodecOf(IChannel channel)
    {
        // Masks cover all values, so masked updates stay dense.
        var codec = Codecs.Of(SpecOf(channel).UpCodec);
        return Job is { Method.HasSparseUpdates: true, SecureAggregation: null } ? codec.WithoutZeros() : codec;
    }

    /// <summary>How models are written on <paramref name="channel"/>.</summary>
    public UpdateCodec DownCodecOf(IChannel channel) => Codecs.Of(SpecOf(channel).DownCodec);

    /// <summary>The workers that this worker can currently meet on <paramref name="channel"/>, in plan order.</summary>
    public IReadOnlyList<WorkerPlan> CohortOf(IChannel channel) =>
        (LatestPlan?.Invoke() ?? Plan).Members(channel.Endpoint.Channel, channel.Endpoint.Group, channel.Endpoint.OtherRole);

    internal ChannelSpec SpecOf(IChannel channel) => Job.Graph.Channels.First(spec => spec.Name == channel.Endpoint.Channel);

    private IChannel Tagged(string tag)
    {
        ChannelSpec[] tagged = [.. Job.Graph.Channels.Where(channel => channel.Has(Worker.Role, tag))];
        return tagged is [var only]
            ? Channels[only.Name]
            : throw new TopologyException(
                $"role '{Worker.Role}' needs exactly one channel with the function tag '{tag}', the job has {tagged.Length}"
            );
    }
}
