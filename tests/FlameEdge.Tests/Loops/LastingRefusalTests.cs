using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Mqtt;
using FlameEdge.Testing.Channels;
using static FlameEdge.Tests.Loops.LineFit;

namespace FlameEdge.Tests.Loops;

/// <summary>Receivers with a low limit refuse messages of a job. No round reaches its deadline of an hour.</summary>
[Trait("group", "broker")]
public class LastingRefusalTests
{
    private const int Values = 400_000;
    private const long ModelBytes = sizeof(float) * Values;

    [Theory]
    [InlineData(ModelBytes / 2, "topology=" + Flat)]
    [InlineData(ModelBytes / 2, "topology=" + Tree)]
    [InlineData(ModelBytes / 2, "topology=" + Hybrid)]
    [InlineData(ModelBytes / 4, "topology=" + Ring)]
    [InlineData(ModelBytes / 2, "topology.channels.up.selector={ kind: random, count: 2 }")]
    [InlineData(ModelBytes / 2, "topology.roles.top.program=asynchronous-aggregator")]
    [InlineData(ModelBytes / 2, "secureAggregation={}")]
    [InlineData(ModelBytes * 3 / 2, "secureAggregation={}")]
    [InlineData(ModelBytes * 3 / 4, "topology.channels.up.codec={ down: float16 }")]
    public async Task A_refused_model_or_update_ends_the_run_with_its_reason(long limit, string setting)
    {
        using var job = new LineFit(setting, "rounds.deadline=1h");
        await using var broker = await EmbeddedBroker.StartAsync(new() { Port = FreePort.Find() });
        job.Options.Simulate = false;
        job.Options.Mqtt = new() { Broker = broker.Uri };
        job.Options.Mqtt.Transfer.MaximumAssemblyBytes = limit;

        var error = await Assert.ThrowsAnyAsync<FlameEdgeException>(() => job.RunAsync(static (site, _) => Loop(site, new float[Values])));

        Assert.Contains("as too large", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_checkpoint_that_the_controller_refuses_ends_the_job_with_its_reason()
    {
        await using var fleet = new LoopFleet(static site => Loop(site, new float[Values]), largestMessage: 2 * ModelBytes);

        var last = await fleet.LearnAsync(
            new ArrayWeights(new Dictionary<string, float[]> { ["w"] = new float[Values] }),
            "optimizer: fedadam"
        );

        Assert.Equal(JobPhase.Failed, last.State);
        Assert.Matches("its checkpoint does not reach the controller: .* too large", last.Reason);
    }

    [Fact]
    public async Task A_file_that_the_controller_refuses_is_refused_at_the_submission()
    {
        await using var fleet = new LoopFleet(static site => Loop(site, new float[Values]), largestMessage: ModelBytes / 2);

        var error = await Assert.ThrowsAsync<TopologyException>(() =>
            fleet.LearnAsync(new ArrayWeights(new Dictionary<string, float[]> { ["w"] = new float[Values] }))
        );

        Assert.Contains("too large", error.Message, StringComparison.Ordinal);
    }
}
