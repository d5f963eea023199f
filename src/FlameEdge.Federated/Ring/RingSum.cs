using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Ring;

/// <summary>A member's part in the current sum: takes parts from its left neighbour and sends parts to its right one.</summary>
internal sealed class RingSum(RingLink link, IRingWork work, RingRound round) : IDisposable
{
    private readonly List<MessageArrived> _early = [];

    /// <summary>The current sum; null if there is none.</summary>
    public RingAttempt? Attempt { get; private set; }

    /// <summary>The current sum if this member coordinates it; null otherwise.</summary>
    public RingAttempt? Own => Attempt?.Coordinator == link.Self ? Attempt : null;

    /// <summary>True if a message is about the current sum.</summary>
    public bool IsCurrent(RingHead head) =>
        Attempt is { } attempt && head.Order == attempt.Order && head.Coordinator == attempt.Coordinator.Value;

    /// <summary>
    /// True if a sum replaces the current one. If both have the same number, the sum of the coordinator with the lower name wins.
    /// </summary>
    public bool IsNewer(int order, WorkerId coordinator) =>
        Attempt is not { } attempt
        || order > attempt.Order
        || (order == attempt.Order && string.CompareOrdinal(coordinator.Value, attempt.Coordinator.Value) < 0);

    /// <summary>Makes a sum the current one. Call <see cref="Start"/> next.</summary>
    public void Open(RingAttempt attempt) => Attempt = attempt;

    /// <summary>Gives up the current sum.</summary>
    public void Abandon() => Attempt = null;

    /// <summary>Gives up the current sum, and excludes the member that spoiled it.</summary>
    public void Refuse(WorkerId member, string? reason)
    {
        Abandon();
        if (member != link.Self)
        {
            round.Refuse(member, reason ?? "its part of the sum could not be taken");
        }
    }

    /// <summary>Sends the first part, and takes the parts that arrived before this member knew of the sum.</summary>
    public void Start()
    {
        SendPart(Attempt!); // The sum was just opened, so it is not null.
        CrashPoint.Reach("ring-part-sent");
        foreach (var early in _early.ToList())
        {
            _early.Remove(early);
            using (early)
            {
                var head = HeadOf(early);
                if (IsCurrent(head))
                {
                    TakePart(early, head);
                }
            }
        }

        ReportIfComplete();
    }

    /// <summary>Takes a part of a sum.</summary>
    /// <returns>True if the message is kept for a later sum; the caller must not dispose it then.</returns>
    public bool TakePart(MessageArrived arrived, RingHead head)
    {
        if (Attempt is not { } attempt || !IsCurrent(head))
        {
            return TryKeep(arrived, head);
        }

        if (arrived.Worker == attempt.Left)
        {
            Add(attempt, arrived, head.Step);
        }

        return false;
    }

    /// <summary>Sends a message for as long as its sum is the current one.</summary>
    public void Send(RingAttempt attempt, WorkerId to, RingHead head, ReadOnlySequence<byte> body = default)
    {
        var named = head with { Order = attempt.Order, Coordinator = attempt.Coordinator.Value };
        link.Send(to, named, body, () => ReferenceEquals(Attempt, attempt));
    }

    /// <inheritdoc/>
    public void Dispose() => _early.ForEach(early => early.Dispose());

    private static RingHead HeadOf(MessageArrived arrived) => FederatedJson.Read(arrived.Message.Head.Span, RingJson.Default.RingHead);

    private void Add(RingAttempt attempt, MessageArrived part, int step)
    {
        try
        {
            var canAdvance = attempt.Take(step, part.Message.Body);
            while (canAdvance)
            {
                canAdvance = attempt.Advance();
                if (!attempt.IsComplete)
                {
                    SendPart(attempt);
                }
            }
        }
        catch (PayloadException error)
        {
            RejectLeft(attempt, $"its part of the sum was refused by {link.Self}: {error.Message}");
            return;
        }

        ReportIfComplete();
    }

    private void RejectLeft(RingAttempt attempt, string reason)
    {
        if (attempt.Coordinator == link.Self)
        {
            Refuse(attempt.Left, reason);
        }
        else
        {
            Send(attempt, attempt.Coordinator, link.Head(RingHead.Broken) with { Refusal = reason });
        }
    }

    // The left neighbour may learn of a sum before this member does. At most the parts of one whole sum are kept.
    private bool TryKeep(MessageArrived arrived, RingHead head)
    {
        if (head.Order <= (Attempt?.Order ?? 0) || _early.Count >= 2 * link.Size || arrived.Message.Body.Length > 4L * work.Length)
        {
            return false;
        }

        foreach (var old in _early.Where(early => early.Worker == arrived.Worker && HeadOf(early).Order < head.Order).ToList())
        {
            _early.Remove(old);
            old.Dispose();
        }

        _early.Add(arrived);
        return true;
    }

    private void SendPart(RingAttempt attempt)
    {
        if (attempt.Members.Count > 1)
        {
            var (step, body) = attempt.Outgoing();
            Send(attempt, attempt.Right, link.Head(RingHead.Part) with { Step = step }, body);
        }
    }

    private void ReportIfComplete()
    {
        if (Attempt is not { IsComplete: true } whole || whole.Done.Contains(link.Self))
        {
            return;
        }

        CrashPoint.Reach("ring-reduced");
        whole.Done.Add(link.Self);
        if (whole.Coordinator != link.Self)
        {
            Send(whole, whole.Coordinator, link.Done(whole.Hash()));
        }
    }
}
