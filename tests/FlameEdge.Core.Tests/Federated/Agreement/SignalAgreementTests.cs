using FlameEdge.Channels.InMemory;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Tests.Data;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Agreement;

/// <summary><c>ignore</c> and <c>window</c> on workers in processes of their own.</summary>
[Collection(VirtualClock.Alone)]
public sealed class SignalAgreementTests : TemporaryFiles
{
    private readonly VirtualClock _clock = new();

    [Fact]
    public async Task Devices_learn_from_windows_and_only_one_has_the_ignored_column()
    {
        var workers = Start("cause");

        var observers = await _clock.RunAsync(Task.WhenAll(workers.Select(static worker => worker.RunAsync())));

        Assert.Equal(1, observers[0].Scored[^1].Accuracy);
    }

    [Fact]
    public async Task The_aggregator_refuses_a_name_that_no_device_has()
    {
        var workers = Start("cuase");

        var error = await Assert.ThrowsAsync<DatasetException>(() =>
            _clock.RunAsync(Task.WhenAll(workers.Select(static worker => worker.RunAsync())))
        );

        Assert.Equal("ignore: no file has a column 'cuase'; did you mean 'cause'?", error.Message);
    }

    // Both classes have the mean 0, so single rows do not tell them apart.
    private static string Rows(string more) =>
        string.Concat(Enumerable.Range(0, 80).Select(row => $"{(row % 2 == 0 ? "" : "-")}{(row < 40 ? "1,ok" : "3,worn")}{more}\n"));

    private InMemoryJob[] Start(string ignored)
    {
        Write("a.csv", $"x,state\n{Rows("")}");
        Write("b.csv", $"x,state,cause\n{Rows(",1")}");
        var plan = Expansion.Expand(
            JobTexts.Sound(
                $$"""
                { "job": "signals", "backend": "memory", "model": { "kind": "softmax" }, "training": { "learningRate": 0.5 },
                  "rounds": { "count": 3, "deadline": "20s", "patience": "20s" },
                  "datasets": [{ "name": "gears", "devices": ["a", "b"], "path": "{{Missing("{device}.csv")}}", "label": "state",
                    "ignore": "{{ignored}}", "window": { "samples": 4 }, "standardize": "pooled", "holdOut": "20%" }],
                  "topology": {
                    "roles": [{ "name": "trainer", "isDataConsumer": true }, { "name": "aggregator" }],
                    "channels": [{ "name": "c", "pair": ["trainer", "aggregator"] }] } }
                """
            )
        );
        var hub = new MemoryHub();
        return
        [
            .. plan.Workers.Select(worker => new InMemoryJob(plan)
            {
                Hub = hub,
                Workers = [worker.Id],
                Datasets = new FileDatasets(new()),
                Time = _clock,
            }),
        ];
    }
}
