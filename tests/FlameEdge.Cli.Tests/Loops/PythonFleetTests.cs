using System.Text.Json;
using FlameEdge.Cli.Tests.Fleet;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Loops;

/// <summary>A Python script on a fleet, whose other agent and controller do not have it.</summary>
[Trait("group", "all")]
public sealed class PythonFleetTests(LiveFleet fleet) : IClassFixture<LiveFleet>
{
    [Fact]
    public async Task An_agent_runs_the_script_of_its_owner_and_the_broker_gets_no_line_of_it()
    {
        var job = PulledSites.Write(fleet.PathOf("data"));
        string[] submit = ["job", "submit", job, "--set", "datasets=[{ name: c, onBoard: scans }]", "--watch"];
        var unknown = await fleet.AskAsync(submit);
        await using var agent = await fleet.JoinAsync(
            "c",
            "--set",
            $$"""trainers=[{ "name": "mine", "command": ["{{SystemPython.Path}}", "{{PulledSites.Script}}"] }]""",
            "--set",
            """datasets=[{ "name": "scans", "format": "own", "path": "c.rows" }]"""
        );

        // The controller may not have read the agent's birth yet.
        var learned = await Eventually.ValueAsync(() => fleet.AskAsync(submit), static outcome => outcome.Code != ExitCode.BadJob);
        await Eventually.HoldsAsync(async () =>
            (await fleet.AskAsync("job", "show", "own")).Output.Contains("loss 0.5000, weight 6.1375 on 70 rows", StringComparison.Ordinal)
        );
        var shown = await fleet.AskAsync("job", "show", "own", "--format", "json", "--out", fleet.PathOf("out"));
        var failed = await fleet.AskAsync([
            .. submit,
            "--set",
            "job=bad",
            "--set",
            "model.settings.how=raises",
            "--set",
            "fleet.retries=0",
        ]);

        unknown.IsRefusal(ExitCode.BadJob, "no agent has the trainer 'mine'");
        Assert.True(learned.Code == ExitCode.Ok, learned.Output + learned.Error);
        Assert.Equal(7 - (6.9 / 8), PulledSites.Learned(fleet.PathOf("out")), 1e-6);
        Assert.Equal(6.1375, JsonElement.Parse(shown.Output).GetProperty("metrics").GetProperty("weight").GetDouble(), 1e-6);
        Assert.Equal(ExitCode.JobFailed, failed.Code);
        Assert.Contains("the trainer 'mine' has ended with exit code 1", failed.Output + failed.Error, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", failed.Output + failed.Error, StringComparison.Ordinal);
        Assert.Contains("ValueError: a secret row", fleet.Output, StringComparison.Ordinal);
    }
}
