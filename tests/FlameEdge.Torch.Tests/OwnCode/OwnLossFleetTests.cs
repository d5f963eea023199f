using System.Collections.Concurrent;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Torch.Tests.OwnCode;

/// <summary>An own loss on a fleet whose controller and client have no torch engine.</summary>
[Collection("Torch has one generator per process")]
public sealed class OwnLossFleetTests
{
    private const string Job = """
        job: presses
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: logs, onBoard: log, holdOut: 20%, standardize: pooled }]
        model: { kind: softmax }
        training: { loss: focal, learningRate: 0.5 }
        rounds: { count: 3, deadline: 10m }
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_controller_places_the_job_on_the_agent_with_the_loss_and_its_model_predicts()
    {
        var port = FreePort.Find();
        var rows = Enumerable.Range(0, 100).Select(static row => new { Wear = (row % 2 * 4) + (row / 100.0), State = $"s{row % 2}" });
        var uses = new ConcurrentDictionary<string, bool>(StringComparer.Ordinal);
        var torch = new TorchEngine().AddLoss("focal", (logits, labels) =>
        {
            uses[logits.requires_grad ? "training" : "scoring"] = true;
            return OwnLossTests.Focal(logits, labels);
        });
        await using var office = new FleetHost(
            static flame => flame.AddBroker().AddController().AddClient(static client => client.Timeout = TimeSpan.FromMinutes(2)),
            ("FlameEdge:Broker:Port", $"{port}")
        );
        await office.StartAsync();
        await office.ReadyAsync();
        await using var gateway = new FleetHost(
            flame => flame.AddEngine(torch).AddRows("log", "State", (_, _) => rows.ToAsyncEnumerable()).AddAgent(),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{port}"),
            ("FlameEdge:Agent:name", "gateway")
        );
        await gateway.StartAsync();
        var client = office.Program.Services.GetRequiredService<FlameEdgeClient>();
        Assert.Equal(["loss/focal"], (await FleetHost.BirthOfAsync(new Uri($"mqtt://127.0.0.1:{port}"), "gateway")).Kinds);

        await client.SubmitTextAsync(Job, cancellationToken: Token);
        var end = await client
            .WatchJobAsync("presses", Token)
            .FirstAsync(static status => status.State is JobPhase.Completed or JobPhase.Failed or JobPhase.Refused, Token);

        Assert.True(end.State == JobPhase.Completed, end.Reason);
        Assert.Equal(["scoring", "training"], uses.Keys.Order(StringComparer.Ordinal));
        using var model = await client.FetchModelAsync("presses", Token);
        Assert.Equal("s1", model.Predict(new { Wear = 4.5 }).Class);
    }
}
