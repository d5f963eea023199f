using System.Buffers;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Channels;

/// <summary>A worker's end of a channel: it sees the other workers of its group, and exchanges messages with them.</summary>
/// <remarks>Thread-safe for sending; <see cref="ReceiveAsync"/> has one reader.</remarks>
public interface IChannel : IAsyncDisposable
{
    /// <summary>This worker's identity and the peers that it may meet.</summary>
    ChannelEndpoint Endpoint { get; }

    /// <summary>
    /// The workers of the other role that are present, sorted by name. On a channel among equals, those of the same role.
    /// </summary>
    IReadOnlyList<Peer> Peers { get; }

    /// <summary>Announces this worker to the group. Each peer that is already present appears as <see cref="PeerJoined"/>.</summary>
    Task JoinAsync(PeerCard card, CancellationToken cancellationToken);

    /// <summary>Removes this worker from the group. It may join again.</summary>
    Task LeaveAsync(CancellationToken cancellationToken);

    /// <summary>Sends to one worker and completes when that worker's transport holds the whole message.</summary>
    /// <exception cref="Diagnostics.ChannelException">
    /// The peer left, or did not accept the message within the backend's timeout.
    /// </exception>
    Task SendAsync(WorkerId to, Message message, CancellationToken cancellationToken);

    /// <summary>
    /// Sends to all workers that are present. Completes when <paramref name="quorum"/> of them have the whole message, or when the others
    /// have left or are silent.
    /// </summary>
    /// <exception cref="Diagnostics.ChannelException">Too many workers for the quorum refuse the message as too large.</exception>
    Task BroadcastAsync(Message message, int quorum, CancellationToken cancellationToken);

    /// <summary>Returns messages, arrivals and departures in one stream, which ends when the channel is disposed.</summary>
    IAsyncEnumerable<ChannelEvent> ReceiveAsync(CancellationToken cancellationToken);
}

/// <summary>A channel that counts the bytes that it sends and receives.</summary>
internal interface IMeteredChannel
{
    /// <summary>Payload and header bytes since the channel was opened.</summary>
    ChannelTraffic Traffic { get; }
}

/// <summary>Carries the messages of channels: in memory, over MQTT, or from agent to agent.</summary>
internal interface IChannelBackend : IAsyncDisposable
{
    /// <summary>The backend's name in a job file: <c>memory</c>, <c>mqtt</c> or <c>tcp</c>.</summary>
    string Name { get; }

    /// <summary>Opens a worker's end of a channel. Peers do not see the worker until it joins.</summary>
    ValueTask<IChannel> OpenAsync(ChannelEndpoint endpoint, CancellationToken cancellationToken);
}

/// <summary>Identifies the worker at one end of a channel, and the peers that the plan lets it meet.</summary>
public sealed record ChannelEndpoint
{
    /// <summary>True if a new placement fails when the broker refuses it. Otherwise the channel keeps trying.</summary>
    internal bool ReportsRefusals { get; init; }

    /// <summary>True if peers ask for their place and send at once, so that a packet may come before its sender is placed.</summary>
    internal bool PlacesOnRequest { get; init; }

    /// <summary>The worker's log, whose warnings are events of the job on a fleet; null for the backend's own log.</summary>
    internal ILoggerFactory? Loggers { get; init; }

    /// <summary>The job that the channel belongs to.</summary>
    public required JobId Job { get; init; }

    /// <summary>The name of the channel.</summary>
    public required ChannelName Channel { get; init; }

    /// <summary>The group this worker joins.</summary>
    public required GroupName Group { get; init; }

    /// <summary>This worker.</summary>
    public required WorkerId Self { get; init; }

    /// <summary>The agent that runs this worker.</summary>
    public required AgentId Agent { get; init; }

    /// <summary>This worker's role.</summary>
    public required RoleName Role { get; init; }

    /// <summary>The role of the peers. It is the same as <see cref="Role"/> on a channel among equals.</summary>
    public required RoleName OtherRole { get; init; }

    /// <summary>
    /// The workers of the other role that the plan puts into this group, each with its agent. Messages and presence are accepted only from
    /// these workers, and only from their agents.
    /// </summary>
    public required IReadOnlyDictionary<WorkerId, AgentId> Placement { get; init; }

    /// <summary>Adds workers to <see cref="Placement"/> when they are needed; null if it has all from the start.</summary>
    internal WantedPeers? Wanted { get; init; }

    /// <summary>
    /// True if large messages, up to <see cref="Transfer.TransferOptions.LeafFileAboveBytes"/>, are assembled in memory and not in files.
    /// This suits a worker that receives one model at a time and forwards nothing.
    /// </summary>
    public bool IsLeaf { get; init; }

    /// <summary>
    /// The number of this run of the worker. Each start takes the higher of the stored and the last published number, plus 1. Older runs
    /// are refused.
    /// </summary>
    public required long Incarnation { get; init; }
}

/// <summary>The facts that a worker announces when it joins.</summary>
/// <param name="Samples">The number of rows that it learns from; 0 for a worker without data.</param>
public sealed record PeerCard(long Samples)
{
    /// <summary><see cref="Data"/> of a worker that asks for the common classes and features before it trains.</summary>
    public const string Open = "open";

    /// <summary><see cref="Data"/> of a worker that collects reports of classes and features, and answers them.</summary>
    public const string Agrees = "agrees";

    /// <summary>
    /// <see cref="Data"/> of a worker whose own settings fix its classes and features, in a job in which other workers ask for them.
    /// </summary>
    public const string Settled = "settled";

    /// <summary>
    /// The worker's part in the agreement on classes and features: <see cref="Open"/>, <see cref="Settled"/> or <see cref="Agrees"/>. Null
    /// if no agreement is needed.
    /// </summary>
    public string? Data { get; init; }

    /// <summary>
    /// The aggregator that the worker has chosen, if several share its group; otherwise null. Such an aggregator names itself once it
    /// accepts workers. To change the choice, join again with a new card.
    /// </summary>
    public ReplicaChoice? Replica { get; init; }
}

/// <summary>A worker at the other end of a channel.</summary>
/// <param name="Worker">The name of the worker.</param>
/// <param name="Incarnation">The number of its run.</param>
/// <param name="Card">The facts that it announced when it joined.</param>
public sealed record Peer(WorkerId Worker, long Incarnation, PeerCard Card);

/// <summary>The bytes that a channel has sent and received.</summary>
/// <param name="Sent">Bytes published; a broadcast counts once.</param>
/// <param name="Received">Bytes received.</param>
internal readonly record struct ChannelTraffic(long Sent, long Received);

/// <summary>The type of a message. Values from 64 up are for users' own roles.</summary>
public enum MessageKind : byte
{
    /// <summary>
    /// A model and the settings of its round, sent downwards. A new round implies that the previous one is durable, so outboxes may be
    /// cleared.
    /// </summary>
    Model = 1,

    /// <summary>A worker's update, upwards.</summary>
    Update = 2,

    /// <summary>The answer to an update: counted, already counted, refused.</summary>
    Verdict = 3,

    /// <summary>A middle aggregator's verdicts on its own workers, upwards, before its update.</summary>
    Report = 4,

    /// <summary>The job is over.</summary>
    End = 5,

    /// <summary>A request for the whole model, sent upwards. The worker received a difference to a model that it does not have.</summary>
    Want = 6,

    /// <summary>A step of an agreement or a sum among the members of a ring.</summary>
    Ring = 7,

    /// <summary>JSON that describes the workers' data (upwards) or the agreed classes and features (downwards).</summary>
    Data = 8,

    /// <summary>JSON to or from a coordinator: requests for assignments, assignments, and the durations of rounds.</summary>
    Plan = 12,

    /// <summary>JSON with the bytes that the workers below a middle aggregator or in a ring have sent and received, upwards.</summary>
    Traffic = 14,

    /// <summary>A step of secure aggregation, both ways, in JSON.</summary>
    Secure = 15,

    /// <summary>A site's record of its knowledge of each class.</summary>
    Record = 16,

    /// <summary>A directory asks a site to advance to a batch and then report its knowledge. Used only in lockstep.</summary>
    Look = 17,

    /// <summary>A site asks a directory for helpers.</summary>
    Request = 18,

    /// <summary>The directory's answer: helpers, best first.</summary>
    Ranking = 19,

    /// <summary>A site asks a helper for knowledge.</summary>
    Pull = 20,

    /// <summary>The helper's answer: a knowledge packet, or none.</summary>
    Packet = 21,

    /// <summary>A site's rating of knowledge that it received. Trust is calculated from these ratings.</summary>
    Judgement = 22,

    /// <summary>Revokes a model and all knowledge that was extracted from it.</summary>
    Revoke = 23,

    /// <summary>A site's stream is over.</summary>
    Done = 24,

    /// <summary>Gives a site its turn to learn a batch. Used only in lockstep.</summary>
    Turn = 25,

    /// <summary>A live site asks a neighbour for the model that the neighbour had under similar conditions.</summary>
    Wish = 26,

    /// <summary>The neighbour's answer: its model, or none.</summary>
    Loan = 27,

    /// <summary>The names of the classes that a live site added after its job began.</summary>
    Classes = 28,

    /// <summary>The classes that people have renamed or removed, and the labels that they have taken back at a live site.</summary>
    Corrections = 29,

    /// <summary>First value free for users' own roles.</summary>
    User = 64,
}

/// <summary>A message on a channel.</summary>
public sealed record Message
{
    /// <summary>The type of the message.</summary>
    public required MessageKind Kind { get; init; }

    /// <summary>The round that the message belongs to, or 0 for none.</summary>
    public int Round { get; init; }

    /// <summary>A small header, JSON by convention, of at most 16 KiB.</summary>
    public ReadOnlyMemory<byte> Head { get; init; }

    /// <summary>
    /// The large part, such as parameters. It must stay unchanged while the message is being sent, and as long as a broadcast may be
    /// repaired.
    /// </summary>
    public ReadOnlySequence<byte> Body { get; init; }

    /// <summary>
    /// A task that must complete before any peer gets the whole message, such as a write to disk; null for none. The body may be
    /// transferred meanwhile. If the task fails, the send fails.
    /// </summary>
    public Task? Until { get; init; }

    /// <summary>True for a round's model, whose broadcast is published once. Every gateway of the fleet may read it there.</summary>
    internal bool IsShared { get; init; }
}

/// <summary>Something that happened on a channel.</summary>
public abstract record ChannelEvent(WorkerId Worker);

/// <summary>A peer has joined, or has joined again.</summary>
public sealed record PeerJoined(Peer Peer) : ChannelEvent(Peer.Worker);

/// <summary>A peer has left, or its agent was lost.</summary>
public sealed record PeerLeft(WorkerId Worker) : ChannelEvent(Worker);

/// <summary>A whole message has arrived. Dispose it to release its buffer, and do not use the body afterwards.</summary>
public sealed record MessageArrived(WorkerId Worker, long Incarnation, Message Message, IDisposable? Owner = null)
    : ChannelEvent(Worker),
        IDisposable
{
    /// <inheritdoc/>
    public void Dispose() => Owner?.Dispose();
}
