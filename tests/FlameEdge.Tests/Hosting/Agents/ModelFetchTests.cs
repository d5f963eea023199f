using FlameEdge.Control.Content;
using FlameEdge.Live.Classifying;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Hosting.Agents;

/// <summary>Models that a device uses on live data, fetched from its controller.</summary>
[Collection(VirtualClock.Alone)]
public class ModelFetchTests
{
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
