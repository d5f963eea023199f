using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Live.Classifying;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Agent;

/// <summary>Models that a device uses on live data, fetched from its controller.</summary>
[Collection(VirtualClock.Alone)]
public class ModelFetchTests
{
    [Fact]
    public async Task An_agent_goes_on_when_a_run_ends_while_its_channel_fetches_a_model()
    {
        await using var bench = new AgentBench();
        bench.Models = new(bench.State);
        bench.Models.Use(["study"]);
        await bench.StartAsync();

        // No controller serves the job, so the fetch waits.
        await bench.TaskAsync(1, AgentBench.Job(ContentExchange.HashOf([1])));
        bench.Time.Pass(TimeSpan.FromSeconds(1));
        bench.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["study"] = ContentExchange.HashOf([2]) });
        bench.Time.Pass(TimeSpan.FromSeconds(5));
        await bench.TaskAsync(2);
        bench.Time.Pass(TimeSpan.FromSeconds(5));

        Assert.Contains(bench.Log.Warnings, static line => line.Contains("was closed during a fetch", StringComparison.Ordinal));
        Assert.Equal(AgentCondition.Ready, bench.Said()?.State);
    }

    [Fact]
    public async Task A_model_that_cannot_be_fetched_holds_up_no_other()
    {
        await using var bench = new AgentBench();
        var models = new JobModels(bench.State);
        models.Use(["absent", "machines"]);
        bench.Models = models;
        await bench.StartAsync();

        // The document of a job stands for its model's file.
        var served = await bench.ServeAsync("machines");
        await bench.OfferAsync(
            new Dictionary<string, string>(StringComparer.Ordinal) { ["absent"] = ContentExchange.HashOf([1]), ["machines"] = served }
        );

        var file = new WorkerId("live_0");
        await bench.UntilAsync(
            () => bench.State.BlobsOf(file).ListAsync(CancellationToken.None).AsTask().GetAwaiter().GetResult().Contains(served),
            "the model has not come"
        );
    }
}
