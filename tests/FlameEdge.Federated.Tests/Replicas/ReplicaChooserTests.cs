using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Replicas;
using FlameEdge.Parameters;
using FlameEdge.State;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Replicas;

/// <summary>What becomes of one update when its replica dies: nobody else may ever have it.</summary>
[Collection(VirtualClock.Alone)]
public sealed class ReplicaChooserTests : IAsyncLifetime
{
    private static readonly WorkerId s_trainer = new("trainer_0");
    private readonly JobPlan _plan = ReplicatedJobs.Plan(1, 2, new RoundSpec { Count = 1 }, new TrainingSpec());
    private readonly MemoryChannelBackend _backend = new(new MemoryHub());
    private readonly MemoryStateStore _state = new();
    private readonly Dictionary<WorkerId, ChannelInbox> _inboxes = [];
    private readonly Dictionary<WorkerId, ReplicaMembers> _shares = [];
    private readonly VirtualClock _clock = new();
    private ReplicaChooser? _chooser;

    public async ValueTask InitializeAsync()
    {
        foreach (var id in new[] { ReplicatedJobs.Middle(0), ReplicatedJobs.Middle(1) })
        {
            var context = await ContextAsync(id);
            _inboxes[id] = new ChannelInbox(context.Channels[new("param")], _clock);
            _shares[id] = ReplicaMembers.For(context, _inboxes[id])!;
            await _shares[id].OpenAsync(CancellationToken.None);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_chooser is not null)
        {
            await _chooser.DisposeAsync();
        }

        foreach (var inbox in _inboxes.Values)
        {
            await inbox.DisposeAsync();
        }

        await _backend.DisposeAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_update_bound_to_a_replica_that_dies_is_no_others_and_the_next_one_is(bool isTrainerKilledToo)
    {
        await StartAsync();
        var (first, other) = await SettledAsync();
        Assert.True(_shares[first].Has(s_trainer, Round(3)));
        Assert.False(_shares[other].Has(s_trainer, Round(3)));

        _chooser!.Work();
        var (to, changes) = _chooser.Bind("run", 3, first);
        await _state.CommitAsync([.. changes], TestContext.Current.CancellationToken);
        if (isTrainerKilledToo)
        {
            await _chooser.DisposeAsync();
            await _inboxes[first].Source.LeaveAsync(TestContext.Current.CancellationToken);
            await StartAsync();
        }
        else
        {
            await _inboxes[first].Source.LeaveAsync(TestContext.Current.CancellationToken);
            _chooser.Review();
        }

        await HeardAsync(other, card => card.Replica?.With == other.Value);
        Assert.Equal(first, to);
        Assert.Equal(first, _chooser.HolderOf("run", 3));
        Assert.False(_shares[other].Has(s_trainer, Round(3)));
        Assert.True(_shares[other].Has(s_trainer, Round(4)));

        // Another model of the same round is nothing to the trainer either.
        var asked = new[] { Round(3), Round(3), Round(3) with { Ticket = 1 }, Round(3) with { Ticket = 2 }, Round(4) };
        Assert.Equal([1, 1, 2, 4, null], asked.Select(terms => _shares[other].PatienceBehind(terms) / ReplicaMembers.SwitchTime));
        Assert.Equal(first, _chooser.Bind("run", 3, other).To);
        Assert.Equal(other, _chooser.Bind("run", 4, other).To);
    }

    [Fact]
    public async Task A_trainer_at_work_for_a_replica_that_dies_brings_its_update_to_the_other()
    {
        await StartAsync();
        var (first, other) = await SettledAsync();
        _chooser!.Work();

        await _inboxes[first].Source.LeaveAsync(TestContext.Current.CancellationToken);
        _chooser.Review();
        await HeardAsync(other, card => card.Replica?.With == other.Value);

        Assert.True(_shares[other].Has(s_trainer, Round(3)));
        Assert.Equal(other, _chooser.Bind("run", 3, first).To);
    }

    [Fact]
    public async Task A_replica_that_is_back_waits_once_for_a_trainer_at_work_with_another()
    {
        await StartAsync();
        var (first, other) = await SettledAsync();
        await _inboxes[first].Source.LeaveAsync(TestContext.Current.CancellationToken);
        _chooser!.Review();
        await HeardAsync(other, card => card.Replica?.With == other.Value);
        _chooser.Work();
        await _shares[first].OpenAsync(TestContext.Current.CancellationToken);
        await HeardAsync(first, card => card.Replica?.With == other.Value);

        Assert.InRange(await TimeOfAsync(3, []), ReplicaMembers.SwitchTime * 0.9, TimeSpan.MaxValue);
        Assert.InRange(await TimeOfAsync(4, []), TimeSpan.Zero, ReplicaMembers.SwitchTime * 0.5);
        _chooser.Rest();
        await HeardAsync(first, card => card.Replica?.With == first.Value);
        Assert.InRange(await TimeOfAsync(5, [s_trainer]), TimeSpan.Zero, ReplicaMembers.SwitchTime * 0.5);

        async Task<TimeSpan> TimeOfAsync(int round, IEnumerable<WorkerId> members)
        {
            var start = _clock.Elapsed;
            var choosing = _shares[first].MembersAsync(Round(round), [s_trainer], _ => { }, TestContext.Current.CancellationToken);
            Assert.Equal(members, await _clock.RunAsync(choosing));
            return _clock.Elapsed - start;
        }
    }

    private async Task StartAsync()
    {
        var context = await ContextAsync(s_trainer);
        var channel = context.Channels[new("param")];
        _chooser = ReplicaChooser.For(context, channel)!;
        await _chooser.JoinAsync(new PeerCard(40), TestContext.Current.CancellationToken);
    }

    // The replica that is best for the trainer, and the other one, once both have heard of it.
    private async Task<(WorkerId First, WorkerId Other)> SettledAsync()
    {
        var first = Rendezvous.Of(s_trainer, _inboxes.Keys)!.Value; // Not null: there are two.
        _chooser!.Review();
        foreach (var replica in _inboxes.Keys)
        {
            await HeardAsync(replica, card => card.Replica?.With == first.Value);
        }

        return (first, _inboxes.Keys.Single(replica => replica != first));
    }

    // Reads what a replica has heard until the trainer's card is as it must be.
    private async Task<PeerCard> HeardAsync(WorkerId replica, Func<PeerCard, bool>? isIt = null)
    {
        using var bound = new CancellationTokenSource(Eventually.Limit);
        while (true)
        {
            if (
                _inboxes[replica].Present.TryGetValue(s_trainer, out var peer)
                && peer.Card.Replica is not null
                && isIt?.Invoke(peer.Card) != false
            )
            {
                return peer.Card;
            }

            await _inboxes[replica].NextAsync(TimeSpan.FromSeconds(20), bound.Token);
        }
    }

    private static RoundTerms Round(int number) => new("run", number, "base", SumStep.For(100, 1));

    private long _incarnation;

    private Task<RoleContext> ContextAsync(WorkerId id) =>
        LoneWorker.ContextAsync(_backend, _plan, id, new(id == s_trainer ? "middle" : "trainer"), _state, ++_incarnation, _clock);
}
