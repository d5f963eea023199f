using FlameEdge.Testing;
using static FlameEdge.Cli.Tests.Fleet.LiveFleet;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>What <c>job show</c> prints of the worth of a model that a fleet has learned.</summary>
[Trait("group", "broker")]
public sealed class FleetWorthTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    [Fact]
    public async Task A_job_of_trees_shows_its_doubt_and_the_column_that_it_learned_from()
    {
        var token = TestContext.Current.CancellationToken;
        var rows = Enumerable.Range(0, 100).Select(static row => $"{row % 7},{row % 2},{(row % 2 == 0 ? "worn" : "ok")}");
        await File.WriteAllLinesAsync(fleet.PathOf("presses.csv"), rows.Prepend("level,repair,state"), token);
        await File.WriteAllTextAsync(
            fleet.PathOf("presses.yaml"),
            """
            job: presses
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: presses, path: presses.csv, label: state, holdOut: 20% }]
            model: { kind: trees, trees: 5, depth: 2 }
            """,
            token
        );

        var watched = await fleet.AskAsync("job", "submit", fleet.PathOf("presses.yaml"), "--with-data", "--watch");
        Assert.True(watched.Code == ExitCode.Ok, watched.Output + watched.Error);

        // The controller may end the job before the aggregator's last report arrives.
        await Eventually.HoldsAsync(async () =>
            Json(await fleet.AskAsync("job", "show", "presses", "--format", "json")).TryGetProperty("importance", out _)
        );
        var shown = await fleet.AskAsync("job", "show", "presses", "--out", fleet.PathOf("out"));

        Assert.Contains("; the score rests on only 20 rows and may be chance", shown.Output.Split('\n')[0], StringComparison.Ordinal);
        Assert.Contains("The trees learned most from: repair 100 %\n", shown.Output, StringComparison.Ordinal);
        Assert.True(File.Exists(Path.Combine(fleet.PathOf("out"), "importance.png")), shown.Output + shown.Error);
    }
}
