using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>
/// Sends the model of one round to its workers, and again to those that join later or have lost it. Also sends the verdicts on their
/// updates.
/// </summary>
/// <param name="inbox">Lists the workers that are online.</param>
/// <param name="idle">Notifies workers that have no part in the round.</param>
/// <param name="pace">Records when a worker was sent the model; null if rounds have no pace.</param>
/// <param name="cancellationToken">Cancels pending sends, as the end of the round does.</param>
internal sealed class ModelDelivery(
    RoleContext context,
    ChannelInbox inbox,
    IdleNotices idle,
    IRoundPace? pace,
    OutgoingModel model,
    RoundClock clock,
    CancellationToken cancellationToken
) : IAsyncDisposable
{
    // A worker ignores a request for an update that it is still sending.
    private static readonly TimeSpan s_askAgainAfter = TimeSpan.FromSeconds(1);

    private readonly BackgroundSends _sends = new(inbox.Source, context.Time, context.Logger, cancellationToken);
    private readonly HashSet<(WorkerId Worker, long Incarnation)> _asked = [];
    private readonly Dictionary<WorkerId, long> _unreported = [];
    private readonly Dictionary<WorkerId, Takeover> _takeovers = [];
    private HashSet<(WorkerId Worker, long Incarnation)>? _covered;

    /// <summary>Bytes of the model as it is broadcast.</summary>
    public long ModelBytes => model.Body.Length;

    /// <summary>Sends the model to all workers at once. <paramref name="cohort"/> is the number of expected workers.</summary>
    public void Broadcast(RoundTerms terms, int cohort)
    {
        // The peers are listed before the broadcast starts, so a worker that joins in between gets the model twice rather than never.
        _covered = [.. inbox.Source.Peers.Select(peer => (peer.Worker, peer.Incarnation))];
        _sends.Broadcast(
            MessageOf(terms, model.Against, model.Body) with
            {
                IsShared = true,
            },
            Math.Min(context.Job.Rounds.QuorumOf(cohort), Math.Max(1, inbox.Present.Count)),
            inbox.Fail
        );
    }

    /// <summary>
    /// Sends the model to all online workers, unless it was broadcast already. If the round has restored updates, sends to each worker
    /// separately.
    /// </summary>
    public void SendToAll(CollectedRound round, int cohort)
    {
        foreach (var worker in inbox.Present.Keys)
        {
            round.Saw(worker);
        }

        if (round.Counted.Count == 0)
        {
            round.Sent(model.Body.Length);
            if (_covered is null)
            {
                Broadcast(round.Terms, cohort);
            }

            return;
        }

        foreach (var worker in inbox.Present.Keys.ToList())
        {
            Send(round, worker);
        }

        _covered = [.. inbox.Present.Values.Select(peer => (peer.Worker, peer.Incarnation))];
    }

    /// <summary>
    /// Sends the model to each chosen worker separately. A broadcast would also cost traffic for the workers that were not chosen.
    /// </summary>
    /// <param name="chosen">The workers that get the model.</param>
    /// <param name="isCovered">True for a worker that needs no further model when its join event arrives.</param>
    public void SendTo(CollectedRound round, IEnumerable<WorkerId> chosen, Func<WorkerId, bool> isCovered)
    {
        idle.Notify(
            inbox.Present.Keys.Where(worker => round.Choice is { IsCohort: false } && !round.Choice.Has(worker)),
            round.Terms.Round,
            VerdictHead.NotSelected
        );
        foreach (var worker in chosen.Where(inbox.Present.ContainsKey))
        {
            round.Saw(worker);
            if (!round.IsResolved(worker))
            {
                Send(round, worker);
            }
        }

        _covered = [.. inbox.Present.Values.Where(peer => isCovered(peer.Worker)).Select(peer => (peer.Worker, peer.Incarnation))];
    }

    /// <summary>Sends the model to a worker that has joined, unless it has the model or was not chosen.</summary>
    public void Greet(CollectedRound round, Peer peer)
    {
        if (_covered!.Contains((peer.Worker, peer.Incarnation)))
        {
            return;
        }

        if (round.Choice?.Has(peer.Worker) == false)
        {
            idle.Notify(round.Choice.IsCohort ? [] : [peer.Worker], round.Terms.Round, VerdictHead.NotSelected);
            return;
        }

        Send(round, peer.Worker);
    }

    /// <summary>Sends the model at most once to each incarnation of a worker.</summary>
    public void SendOnce(CollectedRound round, Peer peer)
    {
        if (_covered!.Add((peer.Worker, peer.Incarnation)))
        {
            Send(round, peer.Worker);
        }
    }

    /// <summary>Records that a worker has left, so that it gets the model again when it returns.</summary>
    public void Forget(WorkerId worker) => _covered!.RemoveWhere(peer => peer.Worker == worker);

    /// <summary>Answers a worker's request for the model, once for each incarnation.</summary>
    public void Answer(CollectedRound round, WorkerId worker, long incarnation)
    {
        if (_asked.Add((worker, incarnation)))
        {
            Send(round, worker);
        }
    }

    /// <summary>Schedules the model to be sent again, because an update arrived without its report. The worker then sends both.</summary>
    /// <param name="worker">The sender of the update.</param>
    /// <param name="since">The timestamp of the update's arrival.</param>
    public void AskLater(WorkerId worker, long since) => _unreported.TryAdd(worker, since);

    /// <summary>Sends the scheduled models whose delay is over.</summary>
    public void AskAgain(CollectedRound round)
    {
        foreach (var (worker, _) in _unreported.Where(missing => context.Time.GetElapsedTime(missing.Value) >= s_askAgainAfter).ToList())
        {
            _unreported.Remove(worker);
            if (!round.IsResolved(worker))
            {
                Send(round, worker);
            }
        }
    }

    /// <summary>Sends a replica the model again. All later copies for it, such as after its restart, carry the same takeover.</summary>
    public void AskToTakeOver(CollectedRound round, WorkerId replica, Takeover takeover)
    {
        _takeovers[replica] = takeover;
        Send(round, replica);
    }

    /// <summary>Sends a worker the verdict on its update of round <paramref name="number"/>.</summary>
    public void SendVerdict(WorkerId worker, int number, VerdictHead verdict) =>
        _sends.SendVerdict(worker, number, verdict, () => inbox.Present.ContainsKey(worker));

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _sends.DisposeAsync();

    private void Send(CollectedRound round, WorkerId worker)
    {
        round.Choice?.Sent(worker);
        pace?.Sent(worker);
        round.Sent(model.Whole.Value.Length);
        var terms = _takeovers.TryGetValue(worker, out var takeover) ? round.Terms with { Takeover = takeover } : round.Terms;
        var receivers = (round.Choice?.Chosen ?? round.Cohort).Count;
        _sends.Send(
            worker,
            () => MessageOf(terms, null, model.Whole.Value),
            () => !round.IsResolved(worker) && inbox.Source.Peers.Any(peer => peer.Worker == worker),
            refusal => inbox.NoteRefusal(worker, refusal, spare: receivers - context.Job.Rounds.QuorumOf(receivers))
        );
    }

    private Message MessageOf(RoundTerms terms, string? against, ReadOnlySequence<byte> body)
    {
        var elapsed = clock.Elapsed;
        var head = FederatedJson.Write(terms.Head(clock.Left, against, elapsed), FederatedJson.Default.ModelHead);
        return new()
        {
            Kind = MessageKind.Model,
            Round = terms.Round,
            Head = head,
            Body = body,
            Until = model.Until,
        };
    }
}
