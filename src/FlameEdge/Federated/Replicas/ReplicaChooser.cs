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
/// A trainer's end of replicas: which of the aggregators of its group it works with, decided by itself from who is there and told by its presence. It stays with one while it is at work, and
/// takes the next at once where that one is gone. An update is bound to one replica, durably, before that can have it.
/// Another replica gets it only in a <see cref="Takeover"/>.
/// </summary>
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

    /// <summary>The one of a trainer that may meet several aggregators; null where there is one, or a coordinator that says which.</summary>
    public static ReplicaChooser? For(RoleContext context, IChannel channel) =>
        context.FindChannel(FunctionTags.Coordinate) is null && context.CohortOf(channel).Count > 1 ? new(context, channel) : null;

    /// <summary>Shows itself to all of them; which one it takes follows as soon as it sees any.</summary>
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

    /// <summary>Somebody has come or gone.</summary>
    public override void Review() => _changed.Send();

    /// <summary>It waits for a model: a replica that is a better one for it may have it from the next round on.</summary>
    public override void Rest()
    {
        lock (_gate)
        {
            _isAtWork = false;
        }

        Review();
    }

    /// <summary>It has a model to work on.</summary>
    public override void Work()
    {
        lock (_gate)
        {
            _isAtWork = true;
        }
    }

    /// <summary>Who gets the update of a round: no other replica gets it afterwards, except in a takeover.</summary>
    public override (WorkerId To, IReadOnlyList<StateChange> Changes) Bind(string run, int round, WorkerId asker)
    {
        lock (_gate)
        {
            // In a replay it is the one that counted it.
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

    /// <summary>Who has the update of a round that is kept.</summary>
    public override WorkerId? HolderOf(string run, int round)
    {
        lock (_gate)
        {
            return _given is { } last && last.Run == run && last.Round == round ? new(last.To) : null;
        }
    }

    /// <summary>Tells nothing any more, and leaves.</summary>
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
        // While the broker is offline, so are all replicas: each attempt chooses again.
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

            // One that has just started may not be ready yet; it says when it is.
            _with = Rendezvous.Of(
                _context.Worker.Id,
                present.Where(peer => peer.Card.Replica?.With == peer.Worker.Value).Select(peer => peer.Worker)
            ) ?? _with;
        }
    }

    // Null where all is told.
    private PeerCard? Next()
    {
        lock (_gate)
        {
            // A lost replica that comes back must see that the update has moved, or it would wait for it.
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
