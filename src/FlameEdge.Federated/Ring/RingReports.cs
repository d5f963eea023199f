using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>Reports this member's status to the coordinator, and records the reports of other members.</summary>
internal sealed class RingReports(TimeProvider time, RingLink link, IRingWork work)
{
    /// <summary>How often a member repeats its report, in case one was lost.</summary>
    public static readonly TimeSpan Repeat = TimeSpan.FromSeconds(10);
    private (WorkerId Worker, long Incarnation)? _receiver;
    private int _number;
    private long _reportedAt;
    private long _lastReceivedAt = time.GetTimestamp();

    /// <summary>The last known status of each member.</summary>
    public RingTable Table { get; } = new();

    /// <summary>The time since the coordinator's last message, or since it was first sent the current status.</summary>
    public TimeSpan Silence => time.GetElapsedTime(_lastReceivedAt);

    /// <summary>True if this member coordinates, and has not asked the others since its status or the coordinator changed.</summary>
    public bool IsCallDue => link.IsCoordinator && _receiver?.Worker != link.Self;

    /// <summary>Sets this member's status. The next <see cref="ReportIfDue"/> sends it.</summary>
    /// <param name="change">This member's change; null if it has none that can be summed.</param>
    /// <param name="refusal">The reason why training has ended without a usable change; otherwise null.</param>
    public void Place(RingChange? change, string? refusal)
    {
        var incarnation = link.Inbox.Source.Endpoint.Incarnation;
        Table[link.Self] = new RingPlace(work.Standing, incarnation, change?.Samples ?? 0, change is not null, refusal, change?.Loss)
        {
            Cores = change?.Cores,
        };
        _receiver = null;
    }

    /// <summary>Restarts <see cref="Silence"/>.</summary>
    public void ResetSilence() => _lastReceivedAt = time.GetTimestamp();

    /// <summary>
    /// Sends a report if the status or the coordinator is new, or after <see cref="Repeat"/>. A coordinator asks the others instead.
    /// </summary>
    public void ReportIfDue()
    {
        var to = link.Coordinator;
        var receiver = (to, to == link.Self ? 0 : link.Present[to].Incarnation);
        if (_receiver != receiver)
        {
            ResetSilence();
        }
        else if (to == link.Self || time.GetElapsedTime(_reportedAt) < Repeat)
        {
            return;
        }

        _receiver = receiver;
        _reportedAt = time.GetTimestamp();
        if (to != link.Self)
        {
            ReportTo(to);
            return;
        }

        foreach (var other in link.Present.Keys)
        {
            link.Call(other);
        }
    }

    /// <summary>Sends this member's status.</summary>
    public void ReportTo(WorkerId to)
    {
        var place = Table[link.Self]!; // This member's status is set when a round begins, so it is not null.
        var head = link.Head(RingHead.Here) with
        {
            Order = link.NewestOrder,
            Number = ++_number,
            Samples = place.Samples,
            IsReady = place.IsReady,
            Refusal = place.Refusal,
            Loss = place.Loss,
            Cores = place.Cores,
        };
        link.Send(to, head, default, () => ReferenceEquals(Table[link.Self], place));
    }

    /// <summary>Records another member's report, unless a later one has overtaken it.</summary>
    public void Take(MessageArrived arrived, RingHead head)
    {
        if (Table[arrived.Worker] is { } known && known.Incarnation == arrived.Incarnation && known.Number > head.Number)
        {
            return;
        }

        var samples = Math.Clamp(head.Samples, 0, RingLink.LargestWeight);
        Table[arrived.Worker] = new(head.Standing, arrived.Incarnation, samples, head.IsReady, head.Refusal, head.Loss, head.Number)
        {
            Cores = head.Cores,
        };
    }
}
