using System.Text.RegularExpressions;
using FlameEdge.Channels;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>Under one fixed set of rights every kind of job completes, and an idle gateway reads nothing of it but a round's model.</summary>
[Trait("group", "all")]
public sealed class NeighbourTests(NeighbourFleet fleet) : IClassFixture<NeighbourFleet>
{
    private static readonly string s_modes = Command.Repository("samples", "federated-mnist", "modes");

    // The other federated samples have one of these topologies.
    public static TheoryData<string> Modes =>
        [
            .. Directory
                .EnumerateFiles(s_modes, "*.yaml")
                .Select(static path => Path.GetFileNameWithoutExtension(path))
                .Order(StringComparer.Ordinal),
        ];

    [Theory]
    [MemberData(nameof(Modes))]
    public async Task A_sample_topology_shows_an_idle_gateway_only_shared_models(string mode)
    {
        var sample = await File.ReadAllTextAsync(Path.Combine(s_modes, $"{mode}.yaml"), TestContext.Current.CancellationToken);
        var topology = Regex.Match(
            sample,
            "^topology:.*?(?=^datasets:)",
            RegexOptions.Multiline | RegexOptions.Singleline,
            Eventually.Limit
        );
        var datasets = Enumerable
            .Range(0, 10)
            .Select(static site =>
                $"  - {{ name: train-{site}, format: vibration, generator: {{ sites: 10, site: {site}, windows: 60 }}, "
                + $"standardize: pooled, agents: gw-{site % NeighbourFleet.Agents.Count} }}"
            );

        var shared = await RunAsync(
            mode,
            $$"""
            job: {{mode}}
            {{topology.Value}}
            datasets:
            {{string.Join('\n', datasets)}}
            model: { kind: mlp, hidden: [8] }
            rounds: { count: 2, deadline: 2m }
            """
        );

        Assert.True(mode != "classical" || shared > 0, "the aggregator has not published its model once for all");
        Assert.True(mode != "distributed" || shared == 0, "a ring has no aggregator");
    }

    [Theory]
    [InlineData("canoe", true)]
    [InlineData("canoe-among-sites", false)]
    public async Task Canoe_shows_an_idle_gateway_nothing(string name, bool hasDirectory)
    {
        var datasets = NeighbourFleet.Agents.Select(
            static (agent, site) =>
                $$"""{ "name": "rows-{{site}}", "path": "rows-{{site}}.csv", "label": "label", "agents": "{{agent}}" }"""
        );

        var job = CanoeJobs.OfCorners(name, "mqtt", string.Join(", ", datasets), """ "batchesPerSecond": 20, """, hasDirectory);

        Assert.Equal(0, await RunAsync(name, job));
    }

    [Fact]
    public async Task An_own_loop_shows_an_idle_gateway_only_shared_models()
    {
        _ = SystemPython.Path; // Skips the test without NumPy.

        var shared = await RunAsync(
            "own",
            """
            job: own
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: sites, devices: [gw-0, gw-1], format: own, path: "{device}.rows" }]
            model: { kind: own, trainer: mine, path: first.safetensors }
            rounds: { count: 2, quorum: all }
            """
        );

        Assert.NotEqual(0, shared);
    }

    // Returns the number of the job's shared packets.
    private async Task<int> RunAsync(string job, string text)
    {
        var file = fleet.Bench.PathOf($"{job}.yaml");
        await File.WriteAllTextAsync(file, text, TestContext.Current.CancellationToken);
        var (code, _, error) = await fleet.Bench.CallAsync("job", "submit", file, "--timeout", "120");
        Assert.True(code == ExitCode.Ok, error);
        await fleet.Bench.UntilAsync(job, JobPhase.Completed);

        // The broker delivers this behind all messages of the job.
        var mark = $"flameedge/live/{NeighbourFleet.Idle}/{job}";
        await fleet.Observer.PublishAsync(mark, "over");
        await fleet.Neighbour.UntilAsync(message => message.Topic == mark, "the mark");

        Assert.Contains(fleet.Observer.Heard, message => message.Topic.Split('/') is [_, "data", var of, ..] && of == job);
        Assert.Empty(fleet.Neighbour.Heard.Where(static message => !IsPublic(message)).Select(static message => message.Topic).Distinct());
        return fleet.Neighbour.Heard.Count(message => message.Topic.StartsWith($"flameedge/data/{job}/", StringComparison.Ordinal));
    }

    private static bool IsPublic(HeardMessage message) =>
        message.Topic.Split('/') switch
        {
            [_, "fleet", _, "alive"] or [_, "fleet" or "live", NeighbourFleet.Idle, _] => true,
            [_, "data", _, _, _, _, "_all", _] => IsAggregatorsModel(message.Text),
            _ => false,
        };

    // The sender's name, the mark of a packet, its version and kind, and then the kind of its message.
    private static bool IsAggregatorsModel(string packet) =>
        packet[1..(1 + packet[0])].Split('_')[0] is "aggregator" or "region" && packet[1 + packet[0] + 6] == (char)MessageKind.Model;
}
