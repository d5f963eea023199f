using FlameEdge.Channels;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Exchange;

/// <summary>
/// Notifies workers that a round continues without them, so that they neither work in vain nor time out. Notices are sent in the
/// background, and only those of the newest round are repeated.
/// </summary>
internal sealed class IdleNotices(RoleContext context, IChannel channel) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly BackgroundSends _sends = new(channel, context.Time, context.Logger, CancellationToken.None);
    private volatile int _newest;

    /// <summary>True if the verdict is such a notice.</summary>
    public static bool Is(VerdictHead verdict) => verdict.Answer is VerdictHead.NotSelected or VerdictHead.NotNeeded;

    /// <summary>Sends a notice to those of <paramref name="workers"/> that are online.</summary>
    public void Notify(IEnumerable<WorkerId> workers, int round, string answer)
    {
        var head = FederatedJson.Write(new VerdictHead(answer, null), FederatedJson.Default.VerdictHead);
        lock (_gate)
        {
            _newest = round;
            foreach (var worker in workers)
            {
                _sends.Send(
                    worker,
                    () =>
                        new Message
                        {
                            Kind = MessageKind.Verdict,
                            Round = round,
                            Head = head,
                        },
                    () => _newest == round && channel.Peers.Any(peer => peer.Worker == worker)
                );
            }
        }
    }

    /// <summary>Forwards a notice from the aggregator above to all workers below.</summary>
    public void PassOn(int round, VerdictHead verdict)
    {
        if (Is(verdict))
        {
            Notify([.. channel.Peers.Select(peer => peer.Worker)], round, verdict.Answer);
        }
    }

    /// <summary>Cancels pending notices.</summary>
    public ValueTask DisposeAsync() => _sends.DisposeAsync();
}
