using FlameEdge.Agent;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;

namespace FlameEdge.Tests;

/// <summary>FlameEdge does not stop the threads of a program that uses it.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class GuestTests
{
    private const string Job = """
        job: presses
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: press, onBoard: press }]
        model: { kind: softmax }
        rounds: { count: 3 }
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_job_and_its_model_force_no_collection()
    {
        using var forced = new ForcedCollections();

        using (
            var result = await FlameEdgeJob.RunAsync(
                Presses.Folder,
                new() { Overrides = { ["rounds.count"] = "2" } },
                cancellationToken: Token
            )
        )
        {
            Assert.NotNull(result.Model.Predict(Presses.HeldOut(Presses.Files[0]).First()).Class);
        }

        Assert.Equal(0, await forced.CountAsync());
    }

    [Fact]
    public async Task A_hosted_fleet_forces_no_collection_from_its_start_to_its_end()
    {
        using var forced = new ForcedCollections();

        var last = await RunInHostAsync();

        Assert.Equal((JobPhase.Completed, 3), (last.State, last.Round));
        Assert.Equal(0, await forced.CountAsync());
    }

    [Fact]
    public async Task A_command_line_returns_the_memory_of_its_workers()
    {
        using var folder = new TemporaryFolder();
        using var forced = new ForcedCollections();
        using var output = new TestOutput();
        var port = FreePort.Find();
        await using var host = HostOf(static builder => builder.AddBroker().AddController(), port, folder);
        await host.Program.StartAsync(Token);
        await File.WriteAllLinesAsync(folder["press.csv"], ["level,state", .. Enumerable.Range(0, 60).Select(Row)], Token);
        await File.WriteAllTextAsync(
            folder["agent.json"],
            """{ "name": "hall-3", "datasets": [{ "name": "press", "path": "press.csv", "label": "state" }] }""",
            Token
        );
        string[] serve = ["serve", "--config", folder["agent.json"], "--state", folder["agent"], "--data", folder.Path];

        await using (new BackgroundLoop(token => AgentHost.RunAsync([.. serve, "--broker", Url(port)], null, null, output, output, token)))
        {
            Assert.Equal(JobPhase.Completed, (await RunJobAsync(port, folder)).State);
        }

        Assert.NotEqual(0, await forced.CountAsync());

        static string Row(int row) => row % 2 == 0 ? "1,ok" : "9,worn";
    }

    private static async Task<JobStatus> RunInHostAsync()
    {
        using var folder = new TemporaryFolder();
        var port = FreePort.Find();
        await using var host = HostOf(
            static builder =>
                builder
                    .AddBroker()
                    .AddController()
                    .AddAgent(static agent => agent.Name = "hall-3")
                    .AddDataset("press", static _ => FleetHost.RowsAsync),
            port,
            folder
        );
        await host.Program.StartAsync(Token);
        return await RunJobAsync(port, folder);
    }

    private static FleetHost HostOf(Action<FlameEdgeBuilder> add, int port, TemporaryFolder folder) =>
        new(add, ("FlameEdge:Broker:Port", $"{port}"), ("FlameEdge:Controller:State", folder["controller"]));

    private static async Task<JobStatus> RunJobAsync(int port, TemporaryFolder folder)
    {
        await using var client = PatientClient.At(Url(port));
        await File.WriteAllTextAsync(folder["job.yaml"], Job, Token);
        await client.SubmitAsync(folder["job.yaml"], cancellationToken: Token);
        return await client.WatchJobAsync("presses", Token).LastAsync(Token);
    }

    private static string Url(int port) => $"mqtt://127.0.0.1:{port}";
}
