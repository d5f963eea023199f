using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace FlameEdge.Tests.CurrentModels;

/// <summary>A service that only predicts, beside a fleet in another host.</summary>
[Trait("group", "broker")]
public sealed class HostedModelTests : IDisposable
{
    private const string Job = """
        job: presses
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: logs, onBoard: log, holdOut: 20%, standardize: pooled }]
        model: { kind: softmax }
        rounds: { count: 3, deadline: 10m }
        """;

    private readonly TemporaryFolder _state = new();
    private readonly int _port = FreePort.Find();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _state.Dispose();

    [Fact]
    public async Task It_waits_for_the_fleet_follows_a_new_version_and_a_revert_and_serves_its_copy_without_the_broker()
    {
        string? first;
        await using (var service = await StartServiceAsync("presses"))
        {
            var model = service.Program.Services.GetRequiredService<CurrentModel>();
            Assert.Equal("the model of 'presses': waiting for the broker", (await ReadyAsync(service)).Description);
            var name = "first";
            await using var fleet = new FleetHost(
                flame => flame.AddBroker().AddController().AddAgent().AddRows("log", "state", (_, _) => TwoPredictors.RowsOf(name)),
                ("FlameEdge:Broker:Port", $"{_port}"),
                ("FlameEdge:Agent:name", "gateway"),
                ("FlameEdge:Controller:State", _state["controller"])
            );
            await fleet.Program.StartAsync(Token);
            await using var client = PatientClient.At($"mqtt://127.0.0.1:{_port}");

            await client.SubmitTextAsync(Job, cancellationToken: Token);
            await model.WaitAsync(Token);
            Assert.Equal(JobPhase.Completed, (await client.WatchJobAsync("presses", Token).LastAsync(Token)).State);
            first = Assert.Single(await client.ListVersionsAsync("presses", Token)).Name;
            Assert.Equal((first, "first"), Answer(model));

            name = "second";
            await client.SubmitTextAsync(Job, cancellationToken: Token);
            await client.WatchJobAsync("presses", Token).LastAsync(Token);

            // The second run has no row of the first one's class.
            await Eventually.HoldsAsync(
                async () => (await client.ListProblemsAsync(Token)).Problems.Any(static one => one.Kind == "forgotten-class"),
                fleet.Log.ToString
            );
            Assert.Equal((first, "first"), Answer(model));
            await client.AcceptVersionAsync((await client.ListVersionsAsync("presses", Token))[0].Name, Token);
            await Eventually.HoldsAsync(() => Answer(model).Class == "second", service.Log.ToString);
            await client.ControlAsync("presses", JobCommand.PreviousModel, Token);
            await Eventually.HoldsAsync(() => Answer(model) == (first, "first"), service.Log.ToString);
            Assert.DoesNotContain("dropped a packet", $"{fleet.Log}{service.Log}", StringComparison.Ordinal);
        }

        await using var restarted = await StartServiceAsync("presses");

        Assert.Equal((first, "first"), Answer(restarted.Program.Services.GetRequiredService<CurrentModel>()));
        Assert.Equal(HealthStatus.Healthy, (await ReadyAsync(restarted)).Status);
    }

    [Fact]
    public async Task A_version_that_needs_longer_than_the_clients_timeout_on_a_slow_line_arrives()
    {
        await using var broker = await EmbeddedBroker.StartAsync(new() { Port = _port });
        await using var line = new LineProxy(() => _port);
        await using var fleet = new FleetHost(
            static flame => flame.AddController().AddAgent().AddRows("log", "state", static (_, _) => TwoPredictors.RowsOf("first")),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{line.Port}"),
            ("FlameEdge:Agent:name", "gateway"),
            ("FlameEdge:Controller:State", _state["controller"])
        );
        await fleet.Program.StartAsync(Token);
        await using var client = PatientClient.At($"mqtt://127.0.0.1:{_port}");
        await client.SubmitTextAsync(Job.Replace("softmax", "mlp, hidden: [140, 140]", StringComparison.Ordinal), cancellationToken: Token);
        Assert.Equal(JobPhase.Completed, (await client.WatchJobAsync("presses", Token).LastAsync(Token)).State);

        // The model has 80 kB.
        line.BytesPerSecond = 12_000;
        line.End();
        await using var service = new FleetHost(
            static flame => flame.AddModel("presses"),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{_port}"),
            ("FlameEdge:Client:Timeout", "00:00:04"),
            ("FlameEdge:Models:State", _state["models"])
        );
        await service.Program.StartAsync(Token);

        var model = service.Program.Services.GetRequiredService<CurrentModel>();
        await Eventually.HoldsAsync(() => model.Version is not null, service.Log.ToString);
        Assert.Equal(Assert.Single(await client.ListVersionsAsync("presses", Token)).Name, model.Version);
    }

    [Fact]
    public async Task One_of_several_models_is_asked_for_by_its_name()
    {
        await using var service = await StartServiceAsync("presses", "mills", "presses");

        var fault = Assert.Throws<InvalidOperationException>(service.Program.Services.GetRequiredService<CurrentModel>);

        Assert.StartsWith("This host has the models presses, mills.", fault.Message, StringComparison.Ordinal);
        Assert.Equal("mills", service.Program.Services.GetRequiredKeyedService<CurrentModel>("mills").Job);
    }

    private static (string? Version, string? Class) Answer(CurrentModel model)
    {
        var found = model.Predict(new { Wear = 4 });
        return (found.Version, found.Class);
    }

    private static async Task<HealthReportEntry> ReadyAsync(FleetHost host) =>
        (await host.Program.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(Token)).Entries["flameedge-ready"];

    private async Task<FleetHost> StartServiceAsync(params string[] jobs)
    {
        var host = new FleetHost(
            flame => Array.ForEach(jobs, job => flame.AddModel(job)),
            ("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{_port}"),
            ("FlameEdge:Models:State", _state["models"])
        );
        await host.Program.StartAsync(Token);
        return host;
    }
}
