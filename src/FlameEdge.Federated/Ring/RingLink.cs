using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>A member's end of its ring's channel. It knows the online members and the coordinator, and sends messages to them.</summary>
internal sealed class RingLink(RoleContext context, IChannel channel, IRingWork work, CancellationToken stopping) : IAsyncDisposable
{
    /// <summary>The largest weight of a member, so that sums of weights cannot overflow.</summary>
    public const long LargestWeight = 1L << 48;

    // The largest accepted jump in the sequence numbers of sums, so that they cannot overflow.
    private const int LargestLeap = 1 << 20;
    private readonly BackgroundSends _sends = new(channel, context.Time, context.Logger, stopping);
    private readonly TrafficGauge _own = new(channel);
    private readonly TrafficLedger _traffic = new(context);

    public ChannelInbox Inbox { get; } = new(channel, context.Time);

    public WorkerId Self => context.Worker.Id;

    /// <summary>The other members that are online.</summary>
    public IReadOnlyDictionary<WorkerId, Peer> Present => Inbox.Present;

    /// <summary>The other members of the plan.</summary>
    public List<WorkerId> Others => [.. context.CohortOf(channel).Select(worker => worker.Id).Where(worker => worker != Self)];

    /// <summary>The number of members in the plan, with this one.</summary>
    public int Size => Others.Count + 1;

    /// <summary>The member with the lowest name that is online.</summary>
    public WorkerId Coordinator => Present.Keys.Append(Self).MinBy(worker => worker.Value, StringComparer.Ordinal);

    public bool IsCoordinator => Coordinator == Self;

    /// <summary>The highest number of a sum that this member has seen.</summary>
    public int NewestOrder { get; private set; }

    /// <summary>Takes the number for a new sum.</summary>
    public int NextOrder() => ++NewestOrder;

    /// <summary>Records the number of a sum that another member has sent.</summary>
    /// <exception cref="PayloadException">The number is negative, or too far ahead.</exception>
    public void NoteOrder(int order)
    {
        if (order < 0 || order - NewestOrder > LargestLeap)
        {
            throw new PayloadException($"sum {order} cannot follow sum {NewestOrder}");
        }

        NewestOrder = Math.Max(NewestOrder, order);
    }

    /// <summary>Creates a head with this member's progress.</summary>
    public RingHead Head(string kind) => new() { Kind = kind, Standing = work.Standing };

    /// <summary>Creates the head that reports a complete sum, with this member's bytes since its last one.</summary>
    public RingHead Done(string hash)
    {
        var bytes = _own.Take();
        return Head(RingHead.Done) with { Hash = hash, Sent = bytes.Sent, Received = bytes.Received, HasDetour = HasDetour ? true : null };
    }

    /// <summary>At the coordinator: records the bytes that a member's head reports.</summary>
    public void NoteTraffic(WorkerId member, RingHead head) =>
        _traffic.Add(
            head is { Sent: { } sent, Received: { } received } ? [EntryOf(member, new(sent, received), head.HasDetour == true)] : []
        );

    /// <summary>At the coordinator: returns the bytes of all members since the last call.</summary>
    public IReadOnlyList<WorkerTraffic> TakeTraffic()
    {
        _traffic.Add([EntryOf(Self, _own.Take(), HasDetour)]);
        return _traffic.Take();
    }

    /// <summary>Sends to the running incarnation of a member while <paramref name="isWanted"/>, called on any thread, is true.</summary>
    public void Send(WorkerId to, RingHead head, ReadOnlySequence<byte> body, Func<bool> isWanted) => _ = Start(to, head, body, isWanted);

    /// <summary>Like <see cref="Send"/>. The task completes when the sending has ended.</summary>
    public Task Start(WorkerId to, RingHead head, ReadOnlySequence<byte> body, Func<bool> isWanted)
    {
        var incarnation = Present.GetValueOrDefault(to)?.Incarnation;
        var message = new Message
        {
            Kind = MessageKind.Ring,
            Round = work.Standing.Round + 1,
            Head = FederatedJson.Write(head, RingJson.Default.RingHead),
            Body = body,
        };
        return _sends.Start(
            to,
            () => message,
            () => channel.Peers.Any(peer => peer.Worker == to && peer.Incarnation == incarnation) && isWanted(),
            Inbox.Fail
        );
    }

    /// <summary>Asks a member for its status, as long as this member coordinates.</summary>
    public void Call(WorkerId member) => Send(member, Head(RingHead.Call), default, () => IsCoordinator);

    /// <summary>Leaves the ring. If <paramref name="end"/> is not null, it is sent to all members first.</summary>
    public Task LeaveAsync(EndHead? end, ReadOnlySequence<byte> result, CancellationToken cancellationToken) =>
        Farewell.SendAsync(
            Farewell.LimitOf(Farewell.Long, result, context.Job.Rounds),
            context.Time,
            async token =>
            {
                if (end is not null)
                {
                    var message = new Message { Kind = MessageKind.End, Head = FederatedJson.Write(end, FederatedJson.Default.EndHead) };
                    await channel.BroadcastAsync(message with { Body = result }, Present.Count, token);
                }

                await channel.LeaveAsync(token);
            },
            cause => context.Observer.Say(Self, $"some members of the ring may have missed the end of the job: {cause}"),
            cancellationToken
        );

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _sends.DisposeAsync();
        await Inbox.DisposeAsync();
    }

    private bool HasDetour => channel is IDirectChannel direct && Others.Any(direct.HasDetourTo);

    private WorkerTraffic EntryOf(WorkerId member, ChannelTraffic bytes, bool hasDetour) =>
        new(member.Value, channel.Endpoint.Channel.Value, bytes.Sent, bytes.Received) { HasDetour = hasDetour };
}
