using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Training;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Replicas;

/// <summary>
/// Chooses which replica a trainer works with, from those that are online, and announces the choice in the trainer's presence.
/// </summary>
/// <remarks>
/// The trainer keeps its replica while it trains, and changes at once if that replica leaves. An update is durably bound to one replica
/// before it is sent. Another replica gets it only in a <see cref="Takeover"/>.
/// </remarks>
internal sealed class ReplicaChooser : AggregatorChoice
{
    private const string Collection = "replica";
    private readonly RoleContext _context;
    private readonly IChannel _channel;
    private readonly Lock _gate = new();
    private readonly Wakeup _changed = new();
    private readonly TaskGroup _announcing;
    private PeerCard _card = new(0);
    private WorkerId? _with;
    private GivenUpdate? _given;
    private bool _isAtWork;

    private ReplicaChooser(RoleContext context, IChannel channel)
        : base(channel)
    {
        _context = context;
        _channel = channel;
        _announcing = new TaskGroup(BackgroundLog.Of(context, "choosing a replica"));
    }

    /// <summary>Creates the chooser; null if the trainer has only one aggregator, or if a coordinator assigns it.</summary>
    public static ReplicaChooser? For(RoleContext context, IChannel channel) =>
        context.FindChannel(FunctionTags.Coordinate) is null && context.CohortOf(channel).Count > 1 ? new(context, channel) : null;

    /// <summary>Joins the channel. The choice is announced as soon as a replica is ready.</summary>
    public override async Task JoinAsync(PeerCard plain, CancellationToken cancellationToken)
    {
        if (await _context.State.ReadAsync(Collection, _context.Worker.Id.Value, cancellationToken) is { } json)
        {
            _given = PresenceJson.ReadGiven(json);
        }

        _card = plain;
        await _channel.JoinAsync(_card, cancellationToken);
        _announcing.StartAndRestart(ChannelRetry.Pause, _context.Time, KeepAnnouncingAsync);
    }

    /// <summary>Chooses again, because a replica has joined or left.</summary>
    public override void Review() => _changed.Send();

    /// <summary>Marks the trainer as idle, so that it may change to a better replica for the next round.</summary>
    public override void Rest()
    {
        lock (_gate)
        {
            _isAtWork = false;
        }

        Review();
    }

    /// <summary>Marks the trainer as working on a model.</summary>
    public override void Work()
    {
        lock (_gate)
        {
            _isAtWork = true;
        }
    }

    /// <summary>Binds the update of a round to a replica. No other replica gets it afterwards, except in a takeover.</summary>
    public override (WorkerId To, IReadOnlyList<StateChange> Changes) Bind(string run, int round, WorkerId asker)
    {
        lock (_gate)
        {
            // In a replay, the replica that asks is the one that counted the update.
            var to = HolderOf(run, round) ?? (_context.Replay is null ? _with ?? asker : asker);
            _given = new GivenUpdate(to.Value, run, round);
            return (to, [ChangeOf(_given)]);
        }
    }

    /// <inheritdoc/>
    public override async Task RebindAsync(string run, int round, WorkerId to, CancellationToken cancellationToken)
    {
        var moved = new GivenUpdate(to.Value, run, round);
        await _context.State.CommitAsync([ChangeOf(moved)], cancellationToken);
        lock (_gate)
        {
            _given = moved;
        }

        Review();
    }

    /// <summary>The replica to which the update of a round is bound; null if there is none.</summary>
    public override WorkerId? HolderOf(string run, int round)
    {
        lock (_gate)
        {
            return _given is { } last && last.Run == run && last.Round == round ? new(last.To) : null;
        }
    }

    /// <summary>Stops announcing and leaves the channel.</summary>
    public override async Task LeaveAsync(CancellationToken cancellationToken)
    {
        await _announcing.DisposeAsync();
        await base.LeaveAsync(cancellationToken);
    }

    /// <inheritdoc/>
    public override async ValueTask DisposeAsync()
    {
        await _announcing.DisposeAsync();
        await base.DisposeAsync();
    }

    private StateChange ChangeOf(GivenUpdate update) => new(Collection, _context.Worker.Id.Value, PresenceJson.Write(update));

    private async Task KeepAnnouncingAsync(CancellationToken stopping)
    {
        // While the broker is offline, all replicas are offline too, so each attempt chooses again.
        var retry = ChannelRetry.On(_context.Time);
        while (true)
        {
            await retry.ExecuteAsync(AnnounceAsync, stopping);
            await _changed.WaitAsync(stopping);
        }
    }

    private async ValueTask AnnounceAsync(CancellationToken cancellationToken)
    {
        Choose();
        while (Next() is { } next)
        {
            await _channel.JoinAsync(next, cancellationToken);
            _card = next;
        }
    }

    private void Choose()
    {
        var present = _channel.Peers;
        lock (_gate)
        {
            if (_isAtWork && present.Any(peer => peer.Worker == _with))
            {
                return;
            }

            // A replica that has just started may not be ready. Once it is ready, it names itself in its presence.
            _with = Rendezvous.Of(
                _context.Worker.Id,
                present.Where(peer => peer.Card.Replica?.With == peer.Worker.Value).Select(peer => peer.Worker)
            ) ?? _with;
        }
    }

    // Null if there is nothing new to announce.
    private PeerCard? Next()
    {
        lock (_gate)
        {
            // A lost replica that returns must see that the update has moved. Otherwise it would wait for the update.
            var isRebound =
                _card.Replica?.Given is { } shown
                && _given is { } last
                && shown.Run == last.Run
                && shown.Round == last.Round
                && shown.To != last.To;
            return _with is { } chosen && (_card.Replica?.With != chosen.Value || isRebound)
                ? _card with
                {
                    Replica = new(chosen.Value, _given),
                }
                : null;
        }
    }
}
