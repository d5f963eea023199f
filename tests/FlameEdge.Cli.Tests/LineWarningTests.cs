using FlameEdge.Agent;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests;

/// <summary>The tool warns where local sums would go through the broker.</summary>
public sealed class LineWarningTests : IDisposable
{
    private const string Ring = "{ name: near, pair: [trainer, trainer] }";
    private const string Rings = "{ name: near, pair: [trainer, trainer], groupBy: [a, b] }, { name: far, pair: [trainer, top] }";
    private const string Tree = "{ name: near, pair: [trainer, site], groupBy: [a, b] }, { name: far, pair: [site, top] }";
    private const string Replicas = "{ name: near, pair: [trainer, site] }, { name: far, pair: [site, top] }";
    private const string Flat = "{ name: near, pair: [trainer, top] }";
    private const string Pairs = "{ a: [m1, m2], b: [m3, m4] }";
    private const string Four = "[m1, m2, m3, m4]";

    private static readonly string s_hybrid = Path.Combine(SharedData.RepositoryRoot, "samples", "hybrid-vibration");
    private readonly Bench _bench = new();

    [Theory]
    [InlineData("validate", Rings, Pairs, true)]
    [InlineData("plan", Rings, Pairs, true)]
    [InlineData("validate", Rings, "{ a: [m1], b: [m2] }", false)]
    [InlineData("validate", Ring, Four, true)]
    [InlineData("validate", Ring, "[m1, m2]", false)]
    [InlineData("plan", Tree, Pairs, true)]
    [InlineData("validate", Tree, Pairs, false)]
    [InlineData("plan", Replicas, Four, false)]
    [InlineData("plan", Flat, Four, false)]
    public async Task Only_a_graph_that_is_known_to_cost_more_gets_a_warning(string verb, string channels, string datasets, bool isCostly)
    {
        WriteJob(channels, datasets, "{ name: rows, format: vibration, devices: [m1, m2, m3, m4], generator: { sites: 4, windows: 20 } }");

        var overBroker = await Outcome.OfAsync("job", verb, _bench["job.yaml"]);
        var direct = await Outcome.OfAsync("job", verb, _bench["job.yaml"], "--set", "topology.channels.near.backend=tcp");

        Assert.Equal((ExitCode.Ok, isCostly ? 1 : 0), (overBroker.Code, WarningsIn(overBroker)));
        Assert.Equal((ExitCode.Ok, 0), (direct.Code, WarningsIn(direct)));
    }

    [Fact]
    public async Task A_tree_over_the_data_of_a_fleet_gets_a_warning_from_validate()
    {
        WriteJob(Tree.Replace("[a, b]", "{ label: hall }", StringComparison.Ordinal), "[rows]", "{ name: rows, onBoard: log }");

        var outcome = await Outcome.OfAsync("job", "validate", _bench["job.yaml"]);

        Assert.Equal((ExitCode.Ok, 1), (outcome.Code, WarningsIn(outcome)));
    }

    [Theory]
    [InlineData("--peer-ports", "9-1")]
    [InlineData("--peer-ports", "70000")]
    [InlineData("--peer-listen", "everywhere")]
    [InlineData("--peer-announce", "tcp://press-1")]
    public async Task A_wrong_option_for_direct_connections_is_refused(string option, string value)
    {
        var outcome = await Outcome.OfAsync("run", s_hybrid, "--out", _bench.Out, option, value);

        Assert.NotEqual(ExitCode.Ok, outcome.Code);
        Assert.Contains($"{option} '{value}' is not", outcome.Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task A_run_whose_direct_way_is_blocked_completes_and_names_each_peer_once()
    {
        using var port = new ClosedPort();
        var closed = $"127.0.0.1:{port.Number}";

        var outcome = await Outcome.OfAsync("run", s_hybrid, "--out", _bench.Out, "--set", "rounds.count=3", "--peer-announce", closed);

        var warnings = outcome.Error.Split('\n').Where(line => line.Contains("cannot reach", StringComparison.Ordinal)).ToList();
        Assert.Equal(ExitCode.Ok, outcome.Code);
        Assert.Single(warnings, line => line.Contains($"press-1 cannot reach press-2 directly ({closed}", StringComparison.Ordinal));
        Assert.Distinct(warnings, StringComparer.Ordinal);
        Assert.All(warnings, line => Assert.Contains("--peer-listen", line, StringComparison.Ordinal));
    }

    public void Dispose() => _bench.Dispose();

    private static int WarningsIn(Outcome outcome) =>
        outcome
            .Error.Split('\n')
            .Count(line =>
                line.StartsWith("warning: channel 'near'", StringComparison.Ordinal)
                && line.Contains("backend: tcp", StringComparison.Ordinal)
            );

    private void WriteJob(string channels, string datasets, string rows)
    {
        string[] upper = ["site", "top"];
        var roles = upper.Where(role => channels.Contains(role, StringComparison.Ordinal)).Select(role => $", {{ name: {role} }}");
        _bench.Write(
            "job.yaml",
            $$"""
            job: lines
            topology:
              roles: [{ name: trainer, isDataConsumer: true, datasets: {{datasets}} }{{string.Concat(roles)}}]
              channels: [{{channels}}]
            datasets: [{{rows}}]
            model: { kind: softmax }
            rounds: { count: 2 }
            """
        );
    }
}
