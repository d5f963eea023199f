using FlameEdge.Channels;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Replicas;

/// <summary>
/// An aggregator's end of replicas: the part of its group's trainers that is its own in a round, by what they announce. Who is not there has a place all the same, with the replica that
/// would be chosen of those anybody works with: so each trainer of the group has a verdict, and counts for one quorum.
/// </summary>
internal sealed class ReplicaMembers : Participation
{
    /// <summary>What a trainer takes at most to hear that a replica is there and to change to it.</summary>
    public static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(10);
    private const int MostDoublings = 6;
    private readonly RoleContext _context;
    private readonly ChannelInbox _inbox;
    private HashSet<(WorkerId Worker, long Incarnation)> _awaitedInVain = [];
    private (string Run, int Round, int Ticket, int Times) _behind;

    private ReplicaMembers(RoleContext context, ChannelInbox inbox)
    {
        _context = context;
        _inbox = inbox;
    }

    /// <inheritdoc/>
    public override bool SharesWorkers => true;

    /// <inheritdoc/>
    public override bool MovesWorkers => true;

    private WorkerId Self => _context.Worker.Id;

    /// <summary>The one of an aggregator that has equals in its group; null where it is alone, or a coordinator gives it its trainers.</summary>
    public static ReplicaMembers? For(RoleContext context, ChannelInbox inbox)
    {
        var end = inbox.Source.Endpoint;
        return
            context.FindChannel(FunctionTags.Coordinate) is null
            && (context.LatestPlan?.Invoke() ?? context.Plan).Members(end.Channel, end.Group, end.Role).Count > 1
            ? new(context, inbox)
            : null;
    }

    /// <summary>Shows trainers that it takes them: it is ready. Those of a replica that was away come back only now.</summary>
    public override Task OpenAsync(CancellationToken cancellationToken) =>
        _inbox.Source.JoinAsync(new PeerCard(0) { Replica = new(Self.Value) }, cancellationToken);

    /// <inheritdoc/>
    public override async Task<Participants> ChooseAsync(
        RoundTerms terms,
        CohortMembers members,
        OutgoingModel model,
        TimeSpan deadline,
        CancellationToken cancellationToken
    ) => new(await MembersAsync(terms, members.All, members.Note, cancellationToken));

    /// <summary>
    /// Its part as a round begins, which is empty where nobody chose it. Waits a moment for those who are there and have not chosen yet, or would choose this one and may not have heard of it:
    /// they are on their way, or at work with another.
    /// </summary>
    public async Task<List<WorkerId>> MembersAsync(
        RoundTerms terms,
        IReadOnlyList<WorkerId> group,
        Action<ChannelEvent?> note,
        CancellationToken cancellationToken
    )
    {
        if (_context.Replay is not null)
        {
            return [.. group.Where(worker => Had(worker, terms.Round))];
        }

        var start = _context.Time.GetTimestamp();
        var quarter = _context.Job.Rounds.Deadline / 4;
        var bound = Sooner(quarter, s_longestWait);
        ChannelEvent? item;
        do
        {
            // What came since the last round, for choices are among it; then, where somebody is lacking, what comes.
            item = await _inbox.NextAsync(TimeSpan.Zero, cancellationToken)
                ?? await _inbox.NextAsync(WaitFor() - _context.Time.GetElapsedTime(start), cancellationToken);

            // Whatever it was, it will be asked for again: its sender keeps it.
            note(item);
            (item as IDisposable)?.Dispose();
        } while (item is not null);

        // Nobody is waited for twice: who is long at work with another would hold up every round.
        _awaitedInVain = [.. Coming(terms).Select(peer => (peer.Worker, peer.Incarnation))];
        var chosen = _inbox.Present.Values.Select(peer => SeatOf(peer, terms)).OfType<WorkerId>().ToHashSet();
        return chosen.Contains(Self)
            ?
            [
                .. group.Where(worker =>
                    (_inbox.Present.TryGetValue(worker, out var peer) ? SeatOf(peer, terms) : Rendezvous.Of(worker, chosen)) == Self
                ),
            ]
            : [];

        TimeSpan WaitFor() =>
            _inbox.Present.Values.Any(peer => HasToChoose(peer, terms)) ? bound
            : Coming(terms).Any(peer => !_awaitedInVain.Contains((peer.Worker, peer.Incarnation))) ? Sooner(Moment, bound)
            : TimeSpan.Zero;
    }

    /// <summary>
    /// How long to keep a model that is none for the trainer that came, for it has given its update of that round to another; null where there is no such trainer. Doubles where the next one is of
    /// the same round again.
    /// </summary>
    public override TimeSpan? PatienceBehind(RoundTerms terms)
    {
        if (
            _context.Replay is not null
            || !_inbox.Present.Values.Any(peer => peer.Card.Replica?.With == Self.Value && SeatOf(peer, terms) != Self)
        )
        {
            return null;
        }

        if (_behind.Run != terms.Run || _behind.Round != terms.Round)
        {
            _behind = (terms.Run, terms.Round, terms.Ticket, 0);
        }
        else if (_behind.Ticket != terms.Ticket)
        {
            _behind = _behind with { Ticket = terms.Ticket, Times = _behind.Times + 1 };
        }

        return Moment * (1 << Math.Min(_behind.Times, MostDoublings));
    }

    /// <summary>True for a trainer that is there and is its own in this round.</summary>
    public override bool Has(WorkerId worker, RoundTerms terms) =>
        _context.Replay is not null
            ? Had(worker, terms.Round)
            : _inbox.Present.TryGetValue(worker, out var peer) && SeatOf(peer, terms) == Self;

    // Who works with another and, by all that is known here, would work with this one.
    private List<Peer> Coming(RoundTerms terms)
    {
        var replicas = _inbox.Present.Values.Select(peer => SeatOf(peer, terms)).OfType<WorkerId>().Append(Self).ToHashSet();
        return
        [
            .. _inbox.Present.Values.Where(peer =>
                peer.Card.Replica is { } choice
                && choice.With != Self.Value
                && !IsGiven(choice, terms)
                && Rendezvous.Of(peer.Worker, replicas) == Self
            ),
        ];
    }

    // In the run that is replayed.
    private bool Had(WorkerId worker, int round) =>
        _context.Replay?.Round(round)?.Verdicts.Any(verdict => verdict.Worker == worker.Value && verdict.Via == Self.Value) == true;

    // Who has given its update of the round away stays with whoever has it.
    private static WorkerId? SeatOf(Peer peer, RoundTerms terms) =>
        peer.Card.Replica is not { } choice ? null : new(IsGiven(choice, terms) ? choice.Given!.To : choice.With);

    // An update that went to a lost replica is free again in a takeover.
    private static bool IsGiven(ReplicaChoice choice, RoundTerms terms) =>
        choice.Given is { } given && given.Run == terms.Run && given.Round == terms.Round && terms.Takeover?.Replaces(given.To) != true;

    // A trainer may learn of a lost replica later than the aggregator above.
    private static bool HasToChoose(Peer peer, RoundTerms terms) =>
        peer.Card.Replica is not { } choice || terms.Takeover?.Replaces(choice.With) == true;

    private static TimeSpan Sooner(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
