using FlameEdge.Channels;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Replicas;

/// <summary>Finds the trainers that belong to this replica in a round, from the choices that they announce.</summary>
/// <remarks>
/// An offline trainer belongs to the replica that it would choose among those that have trainers. So each trainer gets a verdict and counts
/// for one quorum.
/// </remarks>
internal sealed class ReplicaMembers : Participation
{
    /// <summary>The longest time that a trainer needs to notice a new replica and change to it.</summary>
    public static readonly TimeSpan SwitchTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(10);
    private const int MaxDoublings = 6;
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

    /// <summary>
    /// Creates the participation of a replica; null if the aggregator has no replicas, or if a coordinator assigns its trainers.
    /// </summary>
    public static ReplicaMembers? For(RoleContext context, ChannelInbox inbox)
    {
        var end = inbox.Source.Endpoint;
        return
            context.FindChannel(FunctionTags.Coordinate) is null
            && (context.LatestPlan?.Invoke() ?? context.Plan).Members(end.Channel, end.Group, end.Role).Count > 1
            ? new(context, inbox)
            : null;
    }

    /// <summary>Announces that this replica is ready for trainers. After a restart, its trainers return only then.</summary>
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
    /// The trainers of this replica at the start of a round; empty if none chose it. Waits briefly for online trainers that have not chosen
    /// yet, or that should change to this replica.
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
            // First read the events since the last round, which include choices. Then wait only if a trainer is missing.
            item = await _inbox.NextAsync(TimeSpan.Zero, cancellationToken)
                ?? await _inbox.NextAsync(WaitFor() - _context.Time.GetElapsedTime(start), cancellationToken);

            // A message can be dropped here: its sender keeps it, and it will be requested again.
            note(item);
            (item as IDisposable)?.Dispose();
        } while (item is not null);

        // No trainer is awaited twice. Otherwise a trainer that works for a long time for another replica would delay every round.
        _awaitedInVain = [.. Coming(terms).Select(peer => (peer.Worker, peer.Incarnation))];
        var chosen = _inbox.Present.Values.Select(peer => ReplicaOf(peer, terms)).OfType<WorkerId>().ToHashSet();
        return chosen.Contains(Self)
            ?
            [
                .. group.Where(worker =>
                    (_inbox.Present.TryGetValue(worker, out var peer) ? ReplicaOf(peer, terms) : Rendezvous.Of(worker, chosen)) == Self
                ),
            ]
            : [];

        TimeSpan WaitFor() =>
            _inbox.Present.Values.Any(peer => HasToChoose(peer, terms)) ? bound
            : Coming(terms).Any(peer => !_awaitedInVain.Contains((peer.Worker, peer.Incarnation))) ? Sooner(SwitchTime, bound)
            : TimeSpan.Zero;
    }

    /// <summary>
    /// How long to keep a model if a new trainer has already sent this round's update to another replica; otherwise null. The time doubles
    /// with each further model of the same round.
    /// </summary>
    public override TimeSpan? PatienceBehind(RoundTerms terms)
    {
        if (
            _context.Replay is not null
            || !_inbox.Present.Values.Any(peer => peer.Card.Replica?.With == Self.Value && ReplicaOf(peer, terms) != Self)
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

        return SwitchTime * (1 << Math.Min(_behind.Times, MaxDoublings));
    }

    /// <summary>True if the trainer is online and belongs to this replica in this round.</summary>
    public override bool Has(WorkerId worker, RoundTerms terms) =>
        _context.Replay is not null
            ? Had(worker, terms.Round)
            : _inbox.Present.TryGetValue(worker, out var peer) && ReplicaOf(peer, terms) == Self;

    // The trainers that work with another replica, but would choose this replica from those that it knows.
    private List<Peer> Coming(RoundTerms terms)
    {
        var replicas = _inbox.Present.Values.Select(peer => ReplicaOf(peer, terms)).OfType<WorkerId>().Append(Self).ToHashSet();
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

    // True if this replica had the trainer in the run that is replayed.
    private bool Had(WorkerId worker, int round) =>
        _context.Replay?.Round(round)?.Verdicts.Any(verdict => verdict.Worker == worker.Value && verdict.Via == Self.Value) == true;

    // A trainer that has sent its update of this round belongs to the replica that has the update.
    private static WorkerId? ReplicaOf(Peer peer, RoundTerms terms) =>
        peer.Card.Replica is not { } choice ? null : new(IsGiven(choice, terms) ? choice.Given!.To : choice.With);

    // An update that went to a lost replica is free again in a takeover.
    private static bool IsGiven(ReplicaChoice choice, RoundTerms terms) =>
        choice.Given is { } given && given.Run == terms.Run && given.Round == terms.Round && terms.Takeover?.Replaces(given.To) != true;

    // A trainer may learn of a lost replica later than the aggregator above.
    private static bool HasToChoose(Peer peer, RoundTerms terms) =>
        peer.Card.Replica is not { } choice || terms.Takeover?.Replaces(choice.With) == true;

    private static TimeSpan Sooner(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
