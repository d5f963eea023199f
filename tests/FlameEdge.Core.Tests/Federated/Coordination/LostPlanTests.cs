using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Hosting;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Tests.Federated.Replicas;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Coordination;

/// <summary>A top aggregator without a plan cannot go on, so it must not depend on a single question.</summary>
[Collection(VirtualClock.Alone)]
public sealed class LostPlanTests
{
    private static readonly WorkerId s_top = new("aggregator_0");

    // Jobs in a fleet have this patience.
    private static readonly JobPlan s_plan = CoordinatedJobs.Plan(
        4,
        2,
        new() { Count = 2, Patience = TimeSpan.FromDays(7) },
        new() { Steps = 1 }
    );

    private readonly VirtualClock _clock = new();

    [Theory]
    [InlineData("aggregator_0", "coordinator_0")]
    [InlineData("coordinator_0", "aggregator_0")]
    public async Task The_top_aggregator_asks_again_when_its_question_or_the_answer_is_lost(string from, string to)
    {
        // The loss lasts for a time, because the aggregator may ask twice at the start: it asks again when its coordinator joins.
        var outage = TimeSpan.FromSeconds(9);
        var gates = new ChannelGates
        {
            Loses = sent => (sent.From.Value, sent.To?.Value, sent.Kind) == (from, to, MessageKind.Plan) && _clock.Elapsed < outage,
        };

        var observer = await new InMemoryJob(s_plan) { Around = gates.Around }.RunAsync(_clock);

        Assert.Equal([160, 160], observer.Rounds.Select(static round => round.Samples));
        Assert.InRange(observer.Rounds[0].Seconds, 10, 15);
    }

    [Fact]
    public async Task A_coordinator_answers_as_soon_as_it_learns_where_the_top_aggregator_has_moved()
    {
        var hub = new MemoryHub();
        var gates = new ChannelGates();
        var question = gates.Hold(static sent => sent.From == s_top && sent.Kind == MessageKind.Plan);
        await using var backend = new MemoryChannelBackend(hub);
        var coordinator = CoordinatorWithFormerPlan(backend);
        var others = new InMemoryJob(s_plan)
        {
            Workers = [.. s_plan.Workers.Select(static worker => worker.Id).Where(static id => id != CoordinatedJobs.Coordinator)],
            Hub = hub,
            Around = gates.Around,
            Time = _clock,
        };
        var token = TestContext.Current.CancellationToken;
        var running = Task.WhenAll(coordinator.RunAsync(token), others.RunAsync(token));
        await _clock.PassUntilAsync(() => question.Count > 0);
        question.Open();
        _clock.Settle();
        Assert.Empty(others.Observer.Rounds);

        await coordinator.PlaceAsync(s_plan, token);
        await _clock.RunAsync(running);

        Assert.Equal([160, 160], others.Observer.Rounds.Select(static round => round.Samples));
        Assert.InRange(others.Observer.Rounds[0].Seconds, 0, 1);
    }

    private JobRunner CoordinatorWithFormerPlan(IChannelBackend backend) =>
        new(
            new JobSetup
            {
                Plan = new(s_plan.Job, [.. s_plan.Workers.Select(static one => one.Id == s_top ? one with { Agent = new("lost") } : one)]),
                Workers = [CoordinatedJobs.Coordinator],
                Roles = StandardRoles.Catalog(),
                Engines = [new SoftmaxEngine()],
                LoadAsync = static (spec, _) => Task.FromResult(TestJobs.Rows(spec.Id)),
                State = new MemoryStateStore(),
                Backends = new Dictionary<string, IChannelBackend> { ["memory"] = backend },
                Observer = new RecordingObserver(),
                Time = _clock,
            }
        );
}
