using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>Publishes and reads the JSON messages of agents, controllers and operators.</summary>
/// <remarks>Thread-safe. Brokers can lose retained notices, so the writer's transport publishes them again after every reconnect.</remarks>
public interface IBulletin
{
    /// <summary>
    /// Publishes <paramref name="json"/> on <paramref name="topic"/>. If the topic is retained, this replaces its retained notice.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// A retained notice exceeds <see cref="BulletinTopic.MaximumRetainedBytes"/>, or an agent's configuration
    /// <see cref="BulletinTopic.MaximumConfigBytes"/>.
    /// </exception>
    /// <exception cref="InvalidOperationException">The topic names no agent.</exception>
    Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken);

    /// <summary>Deletes a retained notice.</summary>
    Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the retained notices of a topic, then each new one, until cancelled. A reader that falls far behind loses the oldest.
    /// </summary>
    IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, CancellationToken cancellationToken);

    /// <summary>
    /// Returns the first notice of a topic, retained or new. Returns null if none arrives within <paramref name="bound"/>.
    /// </summary>
    Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken);
}

/// <summary>A notice: a JSON message of an agent, controller or operator.</summary>
/// <param name="Topic">The topic. It always names an agent.</param>
/// <param name="Json">The text in UTF-8. Empty if a retained notice was deleted.</param>
public sealed record Bulletin(BulletinTopic Topic, ReadOnlyMemory<byte> Json)
{
    /// <summary>
    /// The result of checking the signature, or null if the notice is unsigned. <see cref="Json"/> does not include the signature.
    /// </summary>
    public NoticeSignature? Signature { get; init; }

    /// <summary>True for a heartbeat from before a reconnect, whose sender has not reported since.</summary>
    internal bool IsInDoubt { get; init; }

    /// <summary>The message as the broker has it, with its signature. The transport keeps that only for a configuration.</summary>
    internal ReadOnlyMemory<byte> Message
    {
        get => field.IsEmpty ? Json : field;
        init;
    }
}

/// <summary>The subject of a notice. All kinds are retained except <c>Event</c>, <c>Metrics</c> and <c>Desired</c>.</summary>
public enum BulletinKind
{
    /// <summary>A job's specification: a readable summary with size and hash of the whole.</summary>
    Spec,

    /// <summary>The state of a job, or of an agent.</summary>
    State,

    /// <summary>The current round of a job.</summary>
    Round,

    /// <summary>A single event.</summary>
    Event,

    /// <summary>The description of an agent: its gateway's class, programs and hardware.</summary>
    Birth,

    /// <summary>The metrics of an agent.</summary>
    Metrics,

    /// <summary>The work that is assigned to an agent.</summary>
    Task,

    /// <summary>The remote configuration of an agent.</summary>
    Config,

    /// <summary>An operator's request concerning a job.</summary>
    Desired,

    /// <summary>An agent's connection status: session, connection number, online or lost. Only the transport writes it.</summary>
    Alive,

    /// <summary>The problems of the whole fleet. It has one topic, with <c>_fleet</c> in the place of the agent.</summary>
    Problems,
}

/// <summary>The topic of a notice about a job or the fleet. It names one agent, or all agents for watching.</summary>
/// <param name="Job">The job; null for the fleet.</param>
/// <param name="Agent">
/// The sender, or the receiver for <see cref="BulletinKind.Task"/> and <see cref="BulletinKind.Config"/>. Null watches all agents.
/// </param>
/// <param name="Kind">The subject of the notice.</param>
public readonly record struct BulletinTopic(JobId? Job, AgentId? Agent, BulletinKind Kind)
{
    /// <summary>The size limit of a retained notice. It holds only a summary, because brokers limit and copy retained messages.</summary>
    public const int MaximumRetainedBytes = 4096;

    /// <summary>The size limit for the writer of a retained notice. It leaves room for the time, which is added on publishing.</summary>
    internal const int MaximumWrittenBytes = MaximumRetainedBytes - NoticeTime.MaxBytes;

    /// <summary>The size limit of an agent's configuration, which is the only retained notice that is not a summary.</summary>
    public const int MaximumConfigBytes = 64 << 10;

    /// <summary>The size limit of the list of problems. A fleet has only one.</summary>
    internal const int MaximumProblemsBytes = 16 << 10;

    /// <summary>Takes the place of the agent in the topic of the problems. No agent can have this name.</summary>
    internal const string WholeFleet = "_fleet";

    /// <summary>The maximum number of agents that a controller accepts.</summary>
    internal const int MaxAgents = 20_000;

    private const int FewNotices = 4096;
    private static readonly JobId s_anyJobName = new("+");

    /// <summary>True if the broker stores the last notice for later subscribers.</summary>
    public bool IsRetained => Kind is not (BulletinKind.Event or BulletinKind.Metrics or BulletinKind.Desired);

    /// <summary>The topic on which one agent publishes a notice about a job.</summary>
    public static BulletinTopic OfJob(JobId job, AgentId agent, BulletinKind kind) => new(job, agent, Checked(kind, ofJob: true));

    /// <summary>Matches a job's notices from any agent. For watching only.</summary>
    public static BulletinTopic AnyOfJob(JobId job, BulletinKind kind) => new(job, null, Checked(kind, ofJob: true));

    /// <summary>Matches one kind of notice for any job and from any agent. For watching only.</summary>
    public static BulletinTopic AnyJob(BulletinKind kind) => new(s_anyJobName, null, Checked(kind, ofJob: true));

    /// <summary>The topic of one agent's notice that belongs to no job.</summary>
    public static BulletinTopic OfFleet(AgentId agent, BulletinKind kind) => new(null, agent, Checked(kind, ofJob: false));

    /// <summary>Matches one kind of fleet notice from any agent. For watching only.</summary>
    public static BulletinTopic AnyOfFleet(BulletinKind kind) => new(null, null, Checked(kind, ofJob: false));

    /// <summary>True if a watcher of this topic receives the notices of <paramref name="other"/>.</summary>
    public bool Covers(BulletinTopic other) =>
        Kind == other.Kind && (Job == s_anyJobName ? other.Job is not null : Job == other.Job) && (Agent is null || Agent == other.Agent);

    /// <summary>
    /// The capacity of a watcher's queue, which drops the oldest notice when full. The retained notices of all agents arrive at once.
    /// </summary>
    internal int MaxWaiting => Agent is null ? 2 * MaxAgents : FewNotices;

    /// <summary>The size limit of a retained notice on this topic.</summary>
    internal int MaxBytes =>
        Kind switch
        {
            BulletinKind.Config => MaximumConfigBytes,
            BulletinKind.Problems => MaximumProblemsBytes,
            _ => MaximumRetainedBytes,
        };

    internal void RequirePostable(ReadOnlyMemory<byte> json)
    {
        if (Agent is null || Job == s_anyJobName || Kind == BulletinKind.Alive)
        {
            throw new InvalidOperationException(
                "to publish a notice, its topic must name one agent and at most one job. Only the transport publishes the kind Alive"
            );
        }

        if (IsRetained && json.Length > MaxBytes)
        {
            throw new ArgumentException(
                $"a retained notice holds at most {MaxBytes} bytes, this {Kind} has {json.Length}"
                    + $"{(Kind == BulletinKind.Config ? string.Empty : "; publish a summary with a hash of the rest")}",
                nameof(json)
            );
        }
    }

    private static BulletinKind Checked(BulletinKind kind, bool ofJob)
    {
        var fits = ofJob
            ? kind is BulletinKind.Spec or BulletinKind.State or BulletinKind.Round or BulletinKind.Event or BulletinKind.Desired
            : kind
                is BulletinKind.State
                    or BulletinKind.Event
                    or BulletinKind.Birth
                    or BulletinKind.Metrics
                    or BulletinKind.Task
                    or BulletinKind.Config
                    or BulletinKind.Alive;
        return fits
            ? kind
            : throw new ArgumentException($"{kind} is not a kind of notice for {(ofJob ? "a job" : "the fleet")}", nameof(kind));
    }
}
