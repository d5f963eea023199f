using FlameEdge.Channels;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Keeps several targets in lockstep. They learn each batch one after the other. A site passes its turn on when all its requests are
/// answered.
/// </summary>
internal sealed class LockstepOrder
{
    private readonly SiteSender _outbox;
    private readonly IChannel _packets;
    private readonly WorkerId _next;
    private readonly bool _isLast;
    private long _turn;

    private LockstepOrder(SiteSender outbox, IChannel packets, WorkerId next, bool isFirst, bool isLast)
    {
        _outbox = outbox;
        _packets = packets;
        _next = next;
        _isLast = isLast;
        _turn = isFirst ? 0 : -1;
    }

    /// <summary>
    /// Returns a site's place in the order. Returns null if there is only one target, or if the site learns only when others need it.
    /// </summary>
    public static LockstepOrder? Of(RoleContext context, IChannel packets, SiteSender outbox)
    {
        if (
            context.Job.Canoe is not { Lockstep: not null, Stream: { } stream } canoe
            || TravellingClass.Of(canoe.Folder, stream) is not { } travel
            || travel.After(StoredSites.NumberOf(context.Worker.Id)) is not { } after
        )
        {
            return null;
        }

        var next = context.CohortOf(packets).First(worker => StoredSites.NumberOf(worker.Id) == after).Id;
        return new LockstepOrder(
            outbox,
            packets,
            next,
            isFirst: StoredSites.NumberOf(context.Worker.Id) == travel.First,
            isLast: after == travel.First
        );
    }

    /// <summary>True once the site may learn this batch.</summary>
    public bool IsDue(long batch) => _turn >= batch;

    /// <summary>Takes the turn from the previous site.</summary>
    public void Take(Message message) => _turn = Math.Max(_turn, message.Round - 1);

    /// <summary>Passes the turn to the next site. The last site passes it to the first, for the next batch.</summary>
    public void Pass(long batch) =>
        _outbox.Send(_packets, _next, MessageKind.Turn, ReadOnlyMemory<byte>.Empty, _isLast ? batch + 1 : batch);
}
