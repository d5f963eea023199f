using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Bench;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Collaborative.Bench;

[Trait("Category", "Golden")]
[Trait("group", "all")]
public sealed class RegressionBenchTests
{
    private const float Rate = 0.02f;

    [Fact]
    public void Without_help_both_learners_have_the_same_errors_and_send_nothing() =>
        Assert.All(Run(new() { LearningRate = Rate, Collaborates = false }), static seed =>
        {
            Assert.Equal(seed.Isolated, seed.Canoe);
            Assert.Equal((0L, 0), (seed.PayloadBytes, seed.Accepted));
        });

    [Fact]
    public void With_help_packets_are_accepted_and_the_error_falls_after_the_change()
    {
        var seeds = Run(new());

        Assert.Contains(seeds, static seed => seed is { Accepted: > 0, PayloadBytes: > 0 });
        Assert.True(seeds.Average(static seed => seed.Canoe[^1]) < seeds.Average(static seed => seed.Canoe[0]));
    }

    private static IReadOnlyList<RegressionResult> Run(CanoeSettings settings)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        var seeds = new RegressionBench(SharedData.Path("golden", "canoe"), SharedData.Path("data")).Run(
            "beijing-air-bands",
            "W1",
            Rate,
            settings
        );
        Assert.NotEmpty(seeds);
        return seeds;
    }
}
