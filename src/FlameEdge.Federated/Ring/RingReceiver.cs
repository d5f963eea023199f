using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Federated.Ring;

/// <summary>Checks each event of a ring's channel, and gives it to the part of the member that handles it.</summary>
internal sealed partial class RingReceiver(
    ILogger logger,
    RingLink link,
    IRingWork work,
    RingRound round,
    RingReports reports,
    RingGathering gathering,
    RingHandover handover,
    RingSum sum,
    RingCoordinator coordinator,
    RingFollower follower
)
{
    /// <summary>The end of the job that another member has sent; null until then.</summary>
    public EndHead? End { get; private set; }

    /// <summary>The model that came with the end; empty if none did.</summary>
    public ReadOnlySequence<byte> Result { get; private set; }

    /// <summary>Handles an event and disposes it.</summary>
    public async Task TakeAsync(ChannelEvent? item, CancellationToken cancellationToken)
    {
        switch (item)
        {
            case PeerJoined joined:
                if (reports.Table[joined.Worker]?.Incarnation != joined.Peer.Incarnation)
                {
                    Lose(joined.Worker);
                }

                round.Saw(joined.Worker);
                gathering.Note(joined.Peer);
                follower.BeginPostponed();
                break;
            case PeerLeft left:
                Lose(left.Worker);
                break;
            case MessageArrived arrived:
                await TakeMessageAsync(arrived, cancellationToken);
                break;
        }
    }

    // A member that has left or restarted no longer holds its part of the current sum.
    private void Lose(WorkerId member)
    {
        reports.Table[member] = null;
        handover.Lose(member);
        if (sum.Own is { } own && own.Members.Contains(member))
        {
            LogAgain(logger, link.Self, own.Order, member);
            sum.Abandon();
        }
    }

    private async Task TakeMessageAsync(MessageArrived arrived, CancellationToken cancellationToken)
    {
        var isKept = false;
        try
        {
            isKept = await ReadAsync(arrived, cancellationToken);
        }
        catch (PayloadException error)
        {
            LogUnreadable(logger, link.Self, arrived.Worker, error.Message);
        }
        finally
        {
            if (!isKept)
            {
                arrived.Dispose();
            }
        }
    }

    // True if the message is kept for a later sum.
    private async Task<bool> ReadAsync(MessageArrived arrived, CancellationToken cancellationToken)
    {
        if (link.Present.GetValueOrDefault(arrived.Worker)?.Incarnation != arrived.Incarnation)
        {
            return false;
        }

        if (arrived.Worker == link.Coordinator)
        {
            reports.ResetSilence();
        }

        switch (arrived.Message.Kind)
        {
            case MessageKind.End:
                End = FederatedJson.Read(arrived.Message.Head.Span, FederatedJson.Default.EndHead);
                Result = new(arrived.Message.Body.ToArray());
                return false;
            case MessageKind.Ring:
                var head = FederatedJson.Read(arrived.Message.Head.Span, RingJson.Default.RingHead);
                link.NoteOrder(head.Order);
                return await DispatchAsync(arrived, head, cancellationToken);
            default:
                return false;
        }
    }

    private async Task<bool> DispatchAsync(MessageArrived arrived, RingHead head, CancellationToken cancellationToken)
    {
        var from = arrived.Worker;
        switch (head.Kind)
        {
            case RingHead.Here:
                reports.Take(arrived, head);
                break;
            case RingHead.Call:
                reports.ReportTo(from);
                break;
            case RingHead.Want when work.Standing == head.Standing:
                handover.HandTo(from);
                break;
            case RingHead.State or RingHead.Pass:
                await follower.AdoptAsync(from, head, arrived.Message.Body, cancellationToken);
                break;
            case RingHead.Begin:
                follower.Begin(from, head, arrived.Message.Body);
                break;
            case RingHead.Part:
                return sum.TakePart(arrived, head);
            case RingHead.Done or RingHead.Broken:
                coordinator.TakeResult(from, head);
                break;
            case RingHead.Commit:
                await follower.CommitAsync(from, head, arrived.Message.Body, cancellationToken);
                break;
        }

        return false;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Worker} cannot read a message of {From}: {Cause}")]
    private static partial void LogUnreadable(ILogger logger, WorkerId worker, WorkerId from, string cause);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Worker}: sum {Order} starts again without {Lost}")]
    private static partial void LogAgain(ILogger logger, WorkerId worker, int order, WorkerId lost);
}
