using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Repairing;

/// <summary>One retained message is lost or old, and nobody reconnects.</summary>
[Collection(VirtualClock.Alone)]
public sealed class RepeatTests : IAsyncLifetime
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private readonly SimulatedFleet _fleet = new();

    private Device First => _fleet.Devices[0];

    public async ValueTask InitializeAsync() => await _fleet.StartAsync(devices: 2);

    public ValueTask DisposeAsync() => _fleet.DisposeAsync();

    [Fact]
    public void A_sound_fleet_repeats_nothing_and_sends_only_metrics_while_idle()
    {
        var sent = Watch(static _ => false);
        _fleet.Run(SimulatedJobs.Flat(3));
        _fleet.Pass(s_minute);
        Assert.DoesNotContain(sent, static notice => notice.Topic.Kind is BulletinKind.Alive or BulletinKind.Birth);

        sent.Clear();
        _fleet.Pass(5 * s_minute);

        Assert.Empty(sent);
    }

    [Fact]
    public void A_lost_task_is_repeated_with_growing_pauses_and_the_job_names_the_agent()
    {
        var topic = BulletinTopic.OfFleet(new(First.Name), BulletinKind.Task);
        var sent = Watch(notice => notice.Topic == topic);
        _fleet.Submit(SimulatedJobs.Flat(2));
        _fleet.Pass(2 * s_minute);

        Assert.StartsWith("room-0: the task is not confirmed", _fleet.Status?.Reason, StringComparison.Ordinal);
        Assert.InRange(sent.Count(notice => notice.Topic == topic), 3, 5);
        _fleet.Broker.Loses = null;
        _fleet.PassUntil(() => _fleet.Status?.State == JobPhase.Completed);
    }

    [Theory]
    [InlineData("paused", BulletinKind.Task)]
    [InlineData("stopped", BulletinKind.Task)]
    [InlineData("paused", BulletinKind.State)]
    public async Task A_request_takes_effect_although_its_messages_are_lost(string state, BulletinKind kind)
    {
        _fleet.Run(SimulatedJobs.Flat(100), until: JobPhase.Running);
        Watch(notice => notice.Topic.Kind == kind);
        _fleet.Ask(state);
        _fleet.Pass(2 * _fleet.Tick);
        _fleet.Broker.Loses = null;

        _fleet.Pass(FleetViews.Healing);

        Assert.DoesNotContain(_fleet.Devices, static device => device.IsWorking);
        await _fleet.RequireAgreementAsync();
    }

    [Fact]
    public void A_job_completes_although_the_last_states_of_its_agents_are_lost()
    {
        _fleet.Run(SimulatedJobs.Flat(3), until: JobPhase.Running);
        Watch(static notice => notice.Topic.Kind == BulletinKind.State);
        _fleet.PassUntil(() => !_fleet.Devices.Exists(static device => device.IsWorking));
        _fleet.Pass(2 * _fleet.Tick);
        _fleet.Broker.Loses = null;

        _fleet.PassUntil(() => _fleet.Status?.State == JobPhase.Completed);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_controller_that_gets_nothing_retained_asks_the_agents_in_no_foreign_form(bool answerOnlyTasks)
    {
        var sent = Watch(static _ => false);
        _fleet.Broker.HidesRetained = true;
        _fleet.Broker.LosesRequests = answerOnlyTasks;
        await _fleet.ReplaceControllerAsync(_fleet.ControllerState);
        _fleet.Pass(s_minute);

        _fleet.Run(SimulatedJobs.Flat(2));
        Assert.DoesNotContain(sent, static notice => notice.Json.Span.SequenceEqual(RepeatRequest.Json.Span));
    }

    [Fact]
    public async Task An_agent_with_work_that_the_controller_does_not_know_gets_no_empty_task()
    {
        _fleet.Run(SimulatedJobs.Flat(100), until: JobPhase.Running);
        _fleet.Broker.HidesRetained = true;
        _fleet.Broker.LosesRequests = true;
        var sent = Watch(static _ => false);

        await _fleet.ReplaceControllerAsync(new());
        _fleet.Pass(2 * s_minute);

        Assert.DoesNotContain(sent, static notice => notice.Topic.Kind == BulletinKind.Task);
    }

    [Fact]
    public void A_gateway_behind_a_cut_bridge_gets_one_will_and_returns_on_the_same_connection()
    {
        var before = _fleet.SignOf(First);
        var sent = Watch(static _ => false);
        First.Line?.IsBridgeCut = true;
        _fleet.Pass(5 * s_minute);
        Assert.Equal(AliveNote.Lost, _fleet.SignOf(First)?.State);
        Assert.Equal([BulletinKind.Alive, BulletinKind.Problems], sent.Select(static notice => notice.Topic.Kind));
        Assert.Equal([First.Name], _fleet.Problems?.Problems.Select(static problem => problem.Agent));

        First.Line?.IsBridgeCut = false;
        _fleet.Pass(s_minute);

        Assert.Equal((before, 0), (_fleet.SignOf(First), _fleet.Problems?.Count));
    }

    [Fact]
    public void The_controller_takes_its_will_back_if_no_request_reaches_the_agent()
    {
        First.Line?.IsBridgeCut = true;
        _fleet.PassUntil(() => _fleet.SignOf(First)?.State == AliveNote.Lost);
        Watch(static notice => notice.Topic.Kind == BulletinKind.Task);
        _fleet.Broker.LosesRequests = true;

        First.Line?.IsBridgeCut = false;
        _fleet.Pass(s_minute);

        Assert.Equal(AliveNote.Online, _fleet.SignOf(First)?.State);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_life_sign_of_an_earlier_run_is_replaced_although_it_says_online(bool isControllerNew)
    {
        Watch(static notice => notice.Topic.Kind == BulletinKind.Alive);
        await First.SwitchOffAsync();
        await First.SwitchOnAsync();
        _fleet.Pass(_fleet.Tick);
        await (isControllerNew ? _fleet.ReplaceControllerAsync(_fleet.ControllerState) : Task.CompletedTask);
        _fleet.Broker.Loses = null;

        _fleet.Pass(s_minute);

        Assert.Equal(First.Line?.Session, _fleet.SignOf(First)?.Session);
    }

    // Returns all later messages on retained topics, also the lost ones.
    private List<Bulletin> Watch(Predicate<Bulletin> isLost)
    {
        List<Bulletin> sent = [];
        _fleet.Broker.Loses = notice =>
        {
            sent.Add(notice);
            return isLost(notice);
        };
        return sent;
    }
}
