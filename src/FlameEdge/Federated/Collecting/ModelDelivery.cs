using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Collecting;

/// <summary>Sends the model of one round to the workers that take part, and again to those that come later or have lost it; and verdicts on their updates.</summary>
/// <param name="context">The aggregator's.</param>
/// <param name="inbox">Who is there.</param>
/// <param name="idle">What those hear who have no part in the round.</param>
/// <param name="pace">Learns when a worker was sent the model; null where nothing sets a pace.</param>
/// <param name="model">The model.</param>
/// <param name="clock">The round's.</param>
/// <param name="cancellationToken">Ends what is still being sent, as the end of the round does.</param>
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
    // The sender of an update drops a request for what it is still sending.
    private static readonly TimeSpan s_askAgainAfter = TimeSpan.FromSeconds(1);

    private readonly BackgroundSends _sends = new(inbox.Source, context.Time, context.Logger, cancellationToken);
    private readonly HashSet<(WorkerId Worker, long Incarnation)> _asked = [];
    private readonly Dictionary<WorkerId, long> _unreported = [];
    private readonly Dictionary<WorkerId, Takeover> _takeovers = [];
    private HashSet<(WorkerId Worker, long Incarnation)>? _covered;

    /// <summary>Bytes of the model as it is broadcast.</summary>
    public long ModelBytes => model.Body.Length;

    /// <summary>Sends the model to everybody at once.</summary>
    /// <param name="terms">The round's.</param>
    /// <param name="cohort">How many are expected.</param>
    public void Broadcast(RoundTerms terms, int cohort)
    {
        // Counted as covered before the broadcast starts: who arrives in between is sent the model once more rather than never.
        _covered = [.. inbox.Source.Peers.Select(peer => (peer.Worker, peer.Incarnation))];
        _sends.Broadcast(
            MessageOf(terms, model.Against, model.Body),
            Math.Min(context.Job.Rounds.QuorumOf(cohort), Math.Max(1, inbox.Present.Count))
        );
    }

    /// <summary>Sends the model to everybody who is there, unless a broadcast has done so; one by one where updates are known from before.</summary>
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

    /// <summary>Sends the model to some, each on its own: what a broadcast would save, those pay who are not to have the model.</summary>
    /// <param name="round">The round.</param>
    /// <param name="chosen">Who is to have it.</param>
    /// <param name="isCovered">Who needs no further model when it is seen to be there.</param>
    public void SendTo(CollectedRound round, IEnumerable<WorkerId> chosen, Func<WorkerId, bool> isCovered)
    {
        idle.Tell(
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

    /// <summary>A worker has come: it is sent the model unless it has it, or was not chosen.</summary>
    public void Greet(CollectedRound round, Peer peer)
    {
        if (_covered!.Contains((peer.Worker, peer.Incarnation)))
        {
            return;
        }

        if (round.Choice?.Has(peer.Worker) == false)
        {
            idle.Tell(round.Choice.IsCohort ? [] : [peer.Worker], round.Terms.Round, VerdictHead.NotSelected);
            return;
        }

        Send(round, peer.Worker);
    }

    /// <summary>Sends the model to a run of a worker, once.</summary>
    public void SendOnce(CollectedRound round, Peer peer)
    {
        if (_covered!.Add((peer.Worker, peer.Incarnation)))
        {
            Send(round, peer.Worker);
        }
    }

    /// <summary>A worker has left: it is sent the model again when it comes back.</summary>
    public void Forget(WorkerId worker) => _covered!.RemoveWhere(peer => peer.Worker == worker);

    /// <summary>A worker asks for the model; each of its runs is answered once.</summary>
    public void Answer(CollectedRound round, WorkerId worker, long incarnation)
    {
        if (_asked.Add((worker, incarnation)))
        {
            Send(round, worker);
        }
    }

    /// <summary>An update came without the report that belongs to it: the model, sent again in a moment, asks for both.</summary>
    /// <param name="worker">Whose update.</param>
    /// <param name="since">When it came.</param>
    public void AskLater(WorkerId worker, long since) => _unreported.TryAdd(worker, since);

    /// <summary>Asks those whose moment is over.</summary>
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

    /// <summary>Answers an update.</summary>
    /// <param name="worker">Whose it was.</param>
    /// <param name="number">The round it was for.</param>
    /// <param name="verdict">What became of it.</param>
    public void SendVerdict(WorkerId worker, int number, VerdictHead verdict)
    {
        var head = FederatedJson.Write(verdict, FederatedJson.Default.VerdictHead);
        _sends.Send(
            worker,
            () =>
                new Message
                {
                    Kind = MessageKind.Verdict,
                    Round = number,
                    Head = head,
                },
            () => inbox.Present.ContainsKey(worker)
        );
    }

    /// <inheritdoc/>
    public ValueTask DisposeAsync() => _sends.DisposeAsync();

    private void Send(CollectedRound round, WorkerId worker)
    {
        round.Choice?.Sent(worker);
        pace?.Sent(worker);
        round.Sent(model.Whole.Value.Length);
        var terms = _takeovers.TryGetValue(worker, out var takeover) ? round.Terms with { Takeover = takeover } : round.Terms;
        _sends.Send(
            worker,
            () => MessageOf(terms, null, model.Whole.Value),
            () => !round.IsResolved(worker) && inbox.Source.Peers.Any(peer => peer.Worker == worker)
        );
    }

    private Message MessageOf(RoundTerms terms, string? against, ReadOnlySequence<byte> body)
    {
        var elapsed = clock.Elapsed;
        var head = FederatedJson.Write(terms.Head(clock.Deadline - elapsed, against, elapsed), FederatedJson.Default.ModelHead);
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
