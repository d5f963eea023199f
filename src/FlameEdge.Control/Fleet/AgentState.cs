using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Telemetry;

namespace FlameEdge.Control.Fleet;

/// <summary>The condition of an agent and its work. The agent publishes it at each change.</summary>
public sealed record AgentState
{
    /// <summary>Name of the agent.</summary>
    public required string Agent { get; init; }

    /// <summary>Number of this run of the agent.</summary>
    public required long Incarnation { get; init; }

    /// <summary>The condition of the agent.</summary>
    public required AgentCondition State { get; init; }

    /// <summary>The reason for the condition, as text for people.</summary>
    public string? Reason { get; init; }

    /// <summary>Epoch of the controller that the agent follows; 0 for none.</summary>
    public long Epoch { get; init; }

    /// <summary>Revision of the <c>task</c> that it last acted on; 0 for none.</summary>
    public long Revision { get; init; }

    /// <summary>Its workers, as many as fit in the message.</summary>
    public IReadOnlyList<WorkReport> Work
    {
        get;
        init => field = value ?? [];
    } = [];

    /// <summary>Number of workers by phase, if not all are listed.</summary>
    public IReadOnlyDictionary<string, int>? WorkCount { get; init; }

    /// <summary>The configuration that was published for it.</summary>
    public ConfigReport? Config { get; init; }

    /// <summary>Bytes that the agent has sent and received since midnight.</summary>
    public long BytesToday { get; init; }

    /// <summary>When and why it last lost its connection to the broker.</summary>
    public ConnectionLoss? LastLoss { get; init; }

    /// <summary>True if the broker lets it read messages for other agents, with the rights of an older release. Otherwise missing.</summary>
    public bool? HasOldRights { get; init; }

    /// <summary>Its folders of jobs that the task does not list, each as <c>JOB.GENERATION</c>: the newest 16, if they fit.</summary>
    public IReadOnlyList<string>? SetAside { get; init; }

    /// <summary>Number of all such folders. Missing if there are none.</summary>
    public int? SetAsideCount { get; init; }
}

/// <summary>Condition of an agent.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<AgentCondition>))]
public enum AgentCondition
{
    /// <summary>The agent is starting.</summary>
    [JsonStringEnumMemberName("init")]
    Init,

    /// <summary>The agent waits for work.</summary>
    [JsonStringEnumMemberName("ready")]
    Ready,

    /// <summary>A worker runs or is being prepared.</summary>
    [JsonStringEnumMemberName("busy")]
    Busy,

    /// <summary>All workers wait for data, a training window, a lower temperature, power or the broker. The reason names which.</summary>
    [JsonStringEnumMemberName("sleeping")]
    Sleeping,

    /// <summary>The agent was stopped. If there is a reason, it ended with an error.</summary>
    [JsonStringEnumMemberName("disconnected")]
    Disconnected,

    /// <summary>The agent's connection broke. The broker publishes this in the agent's place, with incarnation 0.</summary>
    [JsonStringEnumMemberName("lost")]
    Lost,

    /// <summary>A person must act; the reason names the problem, such as two agents with one name.</summary>
    [JsonStringEnumMemberName("alert")]
    Alert,
}

/// <summary>A worker of an agent.</summary>
public sealed record WorkReport
{
    /// <summary>Name of the job.</summary>
    public required string Job { get; init; }

    /// <summary>The submission of the job: 12 hexadecimal digits.</summary>
    public required string Generation { get; init; }

    /// <summary>Name of the worker.</summary>
    public required string Worker { get; init; }

    /// <summary>Number of this placement of the worker.</summary>
    public required int Attempt { get; init; }

    /// <summary>The phase of the worker.</summary>
    public required WorkPhase Phase { get; init; }

    /// <summary>The reason for the phase, as text for people.</summary>
    public string? Reason { get; init; }

    /// <summary>The last round that it completed.</summary>
    public int? Round { get; init; }

    /// <summary>The channels that it has joined, and on which it has seen none of its peers for 30 s. Missing if there are none.</summary>
    public IReadOnlyList<string>? Alone { get; init; }

    /// <summary>The last checkpoint of a top aggregator that is done or paused. The job ends when the controller has stored it.</summary>
    public CheckpointNote? Checkpoint { get; init; }

    /// <summary>A live site's knowledge of each class, for at most 16 classes. Missing if it does not fit in the message.</summary>
    public IReadOnlyList<SiteClass>? Known { get; init; }
}

/// <summary>Phase of a worker.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<WorkPhase>))]
public enum WorkPhase
{
    /// <summary>The agent fetches the job and checks the limits.</summary>
    [JsonStringEnumMemberName("starting")]
    Starting,

    /// <summary>The worker is running.</summary>
    [JsonStringEnumMemberName("running")]
    Running,

    /// <summary>The worker waits for data, a training window, a lower temperature or a budget. It continues by itself.</summary>
    [JsonStringEnumMemberName("waiting")]
    Waiting,

    /// <summary>The job is paused. The worker keeps its state.</summary>
    [JsonStringEnumMemberName("paused")]
    Paused,

    /// <summary>The worker's job is over.</summary>
    [JsonStringEnumMemberName("done")]
    Done,

    /// <summary>The worker ended with an error. The controller may start it again.</summary>
    [JsonStringEnumMemberName("failed")]
    Failed,

    /// <summary>The worker cannot run on this agent. The reason names the limit and the figure.</summary>
    [JsonStringEnumMemberName("refused")]
    Refused,
}

/// <summary>The configuration that was published for an agent.</summary>
/// <param name="Hash">First 16 hexadecimal digits of the SHA-256 of the published text; empty if there is none.</param>
/// <param name="Refused">Keys that the agent did not apply.</param>
/// <param name="NeedsRestart">Keys that take effect at the next start.</param>
public sealed record ConfigReport(string Hash, IReadOnlyList<RefusedKey> Refused, IReadOnlyList<string> NeedsRestart)
{
    /// <summary>
    /// Items that the published configuration has removed, such as <c>monitors.presses</c>; at most 32. Missing if there are none.
    /// </summary>
    public IReadOnlyList<string>? Removed { get; init; }

    /// <summary>The highest <c>//posted</c> that the agent has accepted. It refuses a text with a lower one.</summary>
    public long? Posted { get; init; }
}

/// <summary>A key that the agent did not apply.</summary>
/// <param name="Key">The key; <c>*</c> for the whole text.</param>
/// <param name="Why">Why the agent did not apply it.</param>
public sealed record RefusedKey(string Key, string Why);
