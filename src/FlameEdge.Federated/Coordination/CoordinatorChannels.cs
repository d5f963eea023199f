using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Exchange;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Federated.Coordination;

/// <summary>Reads a coordinator's three channels as one, and lists the workers that are online.</summary>
internal sealed class CoordinatorChannels : IAsyncDisposable
{
    private readonly RoleContext _context;
    private readonly List<ChannelInbox> _inboxes;

    public CoordinatorChannels(RoleContext context)
    {
        _context = context;
        (Top, Middle, Trainers) = (Towards(Tier.Top), Towards(Tier.Middle), Towards(Tier.Trainer));
        IsAsynchronous =
            context.Job.Graph.Roles.First(role => role.Name == Top.Endpoint.OtherRole).Program == Programs.AsynchronousAggregator;
        _inboxes = [.. new[] { Top, Middle, Trainers }.Select(channel => new ChannelInbox(channel, context.Time))];
    }

    private enum Tier
    {
        Top,
        Middle,
        Trainer,
    }

    public IChannel Top { get; }

    public IChannel Middle { get; }

    public IChannel Trainers { get; }

    /// <summary>True if the top aggregator is asynchronous.</summary>
    public bool IsAsynchronous { get; }

    public async Task JoinAsync(CancellationToken cancellationToken)
    {
        foreach (var inbox in _inboxes)
        {
            await inbox.Source.JoinAsync(new PeerCard(0), cancellationToken);
        }
    }

    public async Task LeaveAsync(CancellationToken cancellationToken)
    {
        foreach (var inbox in _inboxes)
        {
            await inbox.Source.LeaveAsync(cancellationToken);
        }
    }

    /// <summary>The next event of any channel; nulls if <paramref name="wait"/> is over first.</summary>
    public async Task<(IChannel? Channel, ChannelEvent? Item)> NextAsync(TimeSpan wait, CancellationToken cancellationToken)
    {
        await Signal.AnyAsync(wait.Bounded(), _context.Time, cancellationToken, [.. _inboxes.Select(inbox => inbox.Arrival)]);
        cancellationToken.ThrowIfCancellationRequested();
        return _inboxes.Find(inbox => inbox.HasNext) is { } ready
            ? (ready.Source, await ready.NextAsync(null, cancellationToken))
            : default;
    }

    /// <summary>
    /// Waits at most <paramref name="bound"/> until all planned workers are online, so that the first plan can include them all.
    /// </summary>
    public async Task SettleAsync(TimeSpan bound, CancellationToken cancellationToken)
    {
        var start = _context.Time.GetTimestamp();
        var expected = _context.CohortOf(Middle).Count + _context.CohortOf(Trainers).Count;
        while (Present().Count < expected && _context.Time.GetElapsedTime(start) < bound)
        {
            await Task.Delay(bound / 20, _context.Time, cancellationToken);
        }
    }

    /// <summary>The middle aggregators and trainers that are online.</summary>
    public IReadOnlySet<WorkerId> Present() => Middle.Peers.Concat(Trainers.Peers).Select(peer => peer.Worker).ToHashSet();

    /// <summary>The middle aggregators and trainers that can work together, by the groups of the channel between them.</summary>
    public IReadOnlyList<PlannedGroup> Groups()
    {
        var middle = Middle.Endpoint.OtherRole;
        var trainer = Trainers.Endpoint.OtherRole;
        var between = _context
            .Job.Graph.Channels.First(channel => channel.Has(middle, FunctionTags.Distribute) && channel.Has(trainer, FunctionTags.Fetch))
            .Name;
        var trainers = _context.CohortOf(Trainers).ToLookup(worker => worker.Groups[between], worker => worker.Id);
        return
        [
            .. _context
                .CohortOf(Middle)
                .GroupBy(worker => worker.Groups[between])
                .Select(group => new PlannedGroup([.. group.Select(worker => worker.Id)], [.. trainers[group.Key]])),
        ];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var inbox in _inboxes)
        {
            await inbox.DisposeAsync();
        }
    }

    private IChannel Towards(Tier tier)
    {
        var graph = _context.Job.Graph;
        ChannelSpec[] found =
        [
            .. graph.Channels.Where(channel =>
                _context.Channels.ContainsKey(channel.Name) && TierOf(channel.OtherThan(_context.Worker.Role)) == tier
            ),
        ];
        return found is [var only]
            ? _context.Channels[only.Name]
            : throw new TopologyException(
                $"role '{_context.Worker.Role}' coordinates and needs one channel each to the top aggregator, "
                    + "the middle aggregators and the trainers; "
                    + $"it has {found.Length} to the {(tier == Tier.Top ? "top aggregator" : tier == Tier.Middle ? "middle aggregators" : "trainers")}"
            );

        Tier TierOf(RoleName role) =>
            !graph.Channels.Any(channel => channel.Has(role, FunctionTags.Distribute)) ? Tier.Trainer
            : graph.Channels.Any(channel => channel.Has(role, FunctionTags.Fetch)) ? Tier.Middle
            : Tier.Top;
    }
}
