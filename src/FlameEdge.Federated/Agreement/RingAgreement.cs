using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>
/// The agreement in a ring. All members report to the lowest member present, which decides. If that member leaves, the next one decides.
/// </summary>
internal sealed class RingAgreement(AgreeingChannel channel, GroupReports group, RoundSpec rounds, TimeProvider time)
{
    private static readonly TimeSpan s_repeatAfter = TimeSpan.FromSeconds(10);

    private WorkerId Self => channel.Endpoint.Self;

    /// <summary>Sends this member's report and waits for the answer. The lowest member collects the reports and decides instead.</summary>
    /// <exception cref="JobFailedException">The members did not agree in time.</exception>
    public async Task<DataAnswer> AgreeAsync(
        PeerCard card,
        SourceReport own,
        Func<IReadOnlyList<SourceReport>, Task<DataAnswer>> decideAsync,
        CancellationToken cancellationToken
    )
    {
        await channel.JoinAsync(card, cancellationToken);
        group.Add(own);
        var message = DataMessage.Of([own]);
        var start = time.GetTimestamp();
        WorkerId? asked = null;
        var askedAt = start;
        while (true)
        {
            var first = channel
                .Peers.Where(peer => peer.Card.Data == PeerCard.Open)
                .Select(peer => peer.Worker)
                .Append(Self)
                .MinBy(worker => worker.Value, StringComparer.Ordinal);
            var left = s_repeatAfter;
            if (first == Self)
            {
                left = group.LeftOf(time.GetElapsedTime(start));
                if (left <= TimeSpan.Zero)
                {
                    return await decideAsync(group.Reports);
                }
            }
            else if (first != asked || time.GetElapsedTime(askedAt) >= s_repeatAfter)
            {
                asked = first;
                askedAt = time.GetTimestamp();
                group.Send(first, message);
                CrashPoint.Reach("data-asked");
            }

            ThrowIfTimedOut(time.GetElapsedTime(start));
            var item = await channel.NextAsync(left < s_repeatAfter ? left : s_repeatAfter, cancellationToken);
            if (item is MessageArrived arrived && DataMessage.HeadOf(arrived.Message) is { Step: DataHead.Description } head)
            {
                using (arrived)
                {
                    CrashPoint.Reach("data-answered");
                    return new(arrived.Message.Body.ToArray(), head.Refused ?? DataAnswer.Own.Refused);
                }
            }

            if (item is PeerJoined joined && joined.Worker == asked)
            {
                asked = null;
            }
            // A member that has restarted has no reports, so it is asked again.
            group.Take(item);
        }
    }

    private void ThrowIfTimedOut(TimeSpan waited)
    {
        var bound = (rounds.Deadline + rounds.Patience) * 2;
        if (waited > bound)
        {
            throw new JobFailedException(
                $"{Self} waited {bound.TotalSeconds:0} s for the members of its ring to agree on classes and features"
            )
            {
                IsTimeout = true,
            };
        }
    }
}
