using FlameEdge.Control.Jobs;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Tests.Hosting;

/// <summary>A whole fleet in one program: samples/press-host without its rule.</summary>
[Trait("group", "broker")]
public class HostedFleetTests
{
    [Fact]
    public async Task Three_presses_learn_from_rows_that_the_program_reads()
    {
        using var state = new TemporaryFolder();
        var port = FreePort.Find();
        await using var host = new FleetHost(
            builder =>
                builder
                    .AddBroker()
                    .AddController()
                    .AddAgent(static agent => agent.Name = "hall-3")
                    .AddDataset("press-1", static _ => FleetHost.RowsAsync)
                    .AddDataset("press-2", static _ => FleetHost.RowsAsync)
                    .AddDataset("press-3", static _ => FleetHost.RowsAsync),
            ("FlameEdge:Broker:Port", $"{port}"),
            ("FlameEdge:Controller:State", state["controller"])
        );
        await host.Program.StartAsync(TestContext.Current.CancellationToken);
        await using var client = PatientClient.At($"mqtt://127.0.0.1:{port}");

        File.WriteAllText(
            state["job.yaml"],
            (
                await File.ReadAllTextAsync(
                    Path.Combine(SharedData.RepositoryRoot, "samples", "press-host", "job.yaml"),
                    TestContext.Current.CancellationToken
                )
            ).Replace("robust:", "// robust:", StringComparison.Ordinal)
        );
        await client.SubmitAsync(state["job.yaml"], cancellationToken: TestContext.Current.CancellationToken);
        JobStatus? last = null;
        await foreach (var status in client.WatchJobAsync("presses", TestContext.Current.CancellationToken))
        {
            last = status;
        }

        Assert.Equal(("completed", 10), (last!.State.ToString().ToLowerInvariant(), last.Round)); // Not null: a job has a state.
        Assert.Equal(1, last.Accuracy); // The classes are apart by the sign of the first value.
    }
}
