using FlameEdge.Control.Jobs;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Tests.CurrentModels;

/// <summary>A repeating job on a fleet, whose second month has no fault.</summary>
[Trait("group", "broker")]
public sealed class KnownFaultTests
{
    private const string Job = """
        job: presses
        topology:
          roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
          channels: [{ name: param, pair: [trainer, aggregator] }]
        datasets: [{ name: logs, onBoard: log, holdOut: 20%, standardize: pooled }]
        model: { kind: trees, trees: 10 }
        rounds: { count: 15, deadline: 10m }
        fleet: { repeat: 30d }
        """;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_next_version_still_finds_the_fault_and_a_new_job_of_that_name_does_not()
    {
        string[] states = ["ok", "worn", "broken"];
        var month = 0;
        await using var host = new FleetHost(flame =>
            flame
                .AddBroker()
                .AddController()
                .AddClient(static client => client.Timeout = Eventually.Limit)
                .AddAgent(static agent => agent.Name = "hall")
                .AddRows("log", "state", (_, _) => RowsOf(month, states))
                .AddModel("presses")
        );
        await host.StartAsync();
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();
        var model = host.Program.Services.GetRequiredService<CurrentModel>();

        Assert.Equal("broken", await LearnAsync());
        states = ["ok", "worn"];
        Assert.Equal("broken", await LearnAsync());

        await client.ControlAsync("presses", JobCommand.Delete, Token);
        await host.LoggedAsync("The job 'presses' was deleted");
        Assert.Equal("worn", await LearnAsync());

        async Task<string?> LearnAsync()
        {
            var former = model.Version;
            month++;
            await client.SubmitTextAsync(Job, cancellationToken: Token);
            await Eventually.HoldsAsync(() => model.Version != former, host.Log.ToString);
            return model.Predict(new { wear = 8.5 }).Class;
        }
    }

    private static IAsyncEnumerable<Dictionary<string, object?>> RowsOf(int month, string[] states) =>
        AsyncEnumerable
            .Range(0, 120)
            .Select(row => new Dictionary<string, object?>
            {
                ["wear"] = (row % states.Length * 4) + (row * 7 % 120 / 120.0) + (month / 1000.0),
                ["state"] = states[row % states.Length],
            });
}
