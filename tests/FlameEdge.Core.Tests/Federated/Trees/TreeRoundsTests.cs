using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Trees;

/// <summary>Boosted trees in the rounds of a job, on each topology that they allow.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class TreeRoundsTests
{
    private const string Halls = """, "groupBy": { "label": "hall" }""";
    private const string Secure = """ "secureAggregation": {}, """;

    private static readonly Dictionary<string, Func<JobPlan>> s_ways = new(StringComparer.Ordinal)
    {
        ["star"] = () => CornerJob.Star(),
        ["hierarchy"] = () => CornerJob.Tiers(lower: Halls),
        ["replicas"] = () => CornerJob.Tiers(middle: """, "replica": 2"""),
        ["coordinator"] = () =>
            CornerJob.Tiers(
                middle: """, "replica": 2""",
                roles: """, { "name": "coordinator", "program": "coordinator" }""",
                channels: string.Concat(
                    "trainer middle aggregator"
                        .Split(' ')
                        .Select(role => $$""", { "name": "plans-{{role}}", "pair": ["{{role}}", "coordinator"] }""")
                )
            ),
        ["secure"] = () => CornerJob.Star(Secure),
        ["secure hierarchy"] = () => CornerJob.Tiers(Secure, lower: Halls),
        ["random"] = () => CornerJob.Star(channel: """, "selector": { "kind": "random", "count": 2 }"""),
        ["oort"] = () => CornerJob.Star(channel: """, "selector": { "kind": "oort", "count": 3 }"""),
        ["eager"] = () => CornerJob.Star(""" "rounds": { "quorum": 3, "eager": true }, """),
        ["bfloat16"] = () => CornerJob.Star(channel: """, "codec": { "up": "bfloat16" }"""),
        ["int8"] = () => CornerJob.Star(channel: """, "codec": { "up": "int8" }"""),
    };

    private readonly VirtualClock _clock = new();

    public static TheoryData<string> Ways => [.. s_ways.Keys];

    [Theory]
    [MemberData(nameof(Ways))]
    public async Task Trees_learn_what_no_straight_line_can_and_name_the_features(string way)
    {
        var run = await Job(s_ways[way]()).RunAsync(_clock);

        Assert.Equal(Enumerable.Repeat(RoundOutcome.Completed, CornerJob.Rounds), run.Rounds.Select(round => round.Outcome));
        Assert.InRange(run.Rounds[^1].Accuracy ?? 0, CornerJob.Good, 1);
        var importance = Assert.IsType<IReadOnlyList<FeatureShare>>(run.End?.Importance, exactMatch: false);
        Assert.Equal(1, importance.Sum(feature => feature.Share), 1e-6);
        Assert.Equal("feature 2", importance[^1].Feature);
        Assert.InRange(importance[^1].Share, 0, 0.05);
    }

    [Fact]
    public async Task Changes_bring_the_same_models_down_in_fewer_bytes()
    {
        var changes = await Job(CornerJob.Star()).RunAsync(_clock);
        var whole = await Job(CornerJob.Star(channel: """, "codec": "float32" """)).RunAsync(_clock);

        Assert.Equal(whole.Rounds.Select(round => (round.Base, round.Model)), changes.Rounds.Select(round => (round.Base, round.Model)));
        Assert.All(changes.Rounds.Skip(1), round => Assert.InRange(round.ModelBytes.After, 1, whole.Rounds[1].ModelBytes.After / 4));
    }

    [Fact]
    public async Task Updates_leave_out_the_ranges_without_rows()
    {
        var run = await Job(CornerJob.Star()).RunAsync(_clock);

        Assert.All(run.Rounds, static round => Assert.InRange(round.UpdateBytes.After, 1, round.UpdateBytes.Before - 1));
    }

    [Fact]
    public async Task A_resumed_run_ends_with_the_bits_and_gains_of_an_undisturbed_one()
    {
        await using var state = new MemoryStateStore();
        var undisturbed = await Job(CornerJob.Star()).RunAsync(_clock);

        await Job(CornerJob.Star(""" "rounds": { "count": 11 }, """), state).RunAsync(_clock);
        var resumed = await Job(CornerJob.Star(), state).RunAsync(_clock);

        Assert.Equal(CornerJob.Rounds - 11, resumed.Rounds.Count);
        Assert.Equal(undisturbed.Rounds[^1].Model, resumed.Rounds[^1].Model);
        Assert.Equal(undisturbed.End?.Importance, resumed.End?.Importance);
    }

    [Fact]
    public async Task A_device_that_is_away_leaves_the_others_a_good_model()
    {
        var plan = CornerJob.Star(""" "rounds": { "quorum": 3 }, """);
        var job = new InMemoryJob(plan) { Load = CornerJob.Rows, Workers = [.. plan.Workers.SkipLast(1).Select(worker => worker.Id)] };

        var run = await job.RunAsync(_clock);

        Assert.All(run.Rounds, round => Assert.Equal(900, round.Samples));
        Assert.InRange(run.Rounds[^1].Accuracy ?? 0, CornerJob.Good, 1);
    }

    private static InMemoryJob Job(JobPlan plan, MemoryStateStore? state = null) =>
        new(plan) { Load = CornerJob.Rows, State = state ?? new() };
}
