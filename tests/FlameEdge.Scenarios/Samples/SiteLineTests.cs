using FlameEdge.Mqtt.Metering;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Samples;

/// <summary>Counts the models between a site of four gateways and the broker, for the table in docs/topologies.md.</summary>
[Trait("group", "all")]
public class SiteLineTests
{
    private const int Rounds = 6;
    private const int Hidden = 2200;
    private const int Features = 32;
    private const int ModelBytes = sizeof(float) * (((Features + 1) * Hidden) + ((Hidden + 1) * 2));

    // A few small packets use the broker while the workers meet. One part of a ring's sum in the whole job would be four times as much.
    private const double SmallPackets = 0.01;

    private static readonly string[] s_gateways = ["trainer_0", "trainer_1", "trainer_2", "trainer_3"];

    /// <summary>Only lower bounds are checked for the broker, because a busy machine repeats packets.</summary>
    [Theory]
    [InlineData("flat", "mqtt", 0, 8)]
    [InlineData("tree", "mqtt", 13, 2)]
    [InlineData("tree", "tcp", 0, 2)]
    [InlineData("rings", "mqtt", 18, 2)]
    [InlineData("rings", "tcp", 0, 2)]
    [InlineData("ring", "mqtt", 12, 0)]
    [InlineData("ring", "tcp", 0, 0)]
    public async Task Local_sums_cross_the_line_only_with_mqtt(string graph, string backend, int nearModels, int farModels)
    {
        using var folder = new TemporaryFolder();
        await WriteJobAsync(folder, graph, backend);
        await using var broker = await Mosquitto.StartAsync();
        var beyond = new Uri($"mqtt://127.0.0.1:{broker.Port}");
        await using var line = BrokerRelay.Start(beyond);

        await Task.WhenAll(
            RunAsync(folder, line.Uri, graph == "tree" ? [.. s_gateways, "site_0"] : s_gateways),
            graph == "ring" ? Task.CompletedTask : RunAsync(folder, beyond, ["top_0"])
        );

        var (near, far) = (ModelsOn(line, "near"), ModelsOn(line, "far"));
        TestContext.Current.TestOutputHelper?.WriteLine(
            $"{graph}, {backend}: {near + far:0.0} models in a round, {near:0.0} of them local"
        );
        Assert.InRange(near, nearModels, nearModels == 0 ? SmallPackets : double.MaxValue);
        Assert.InRange(far, farModels, double.MaxValue);
    }

    private static double ModelsOn(BrokerRelay line, string channel) =>
        (double)line.Bytes.GetValueOrDefault(new WireKind("data", channel)) / ModelBytes / Rounds;

    private static async Task RunAsync(TemporaryFolder folder, Uri broker, string[] workers)
    {
        var (code, _, error) = await Command.CallAsync([
            "run",
            folder["job.yaml"],
            "--broker",
            broker.OriginalString,
            "--out",
            folder[workers[0]],
            .. Command.Set(LongRounds.Setting),
            .. workers.SelectMany(worker => new[] { "--worker", worker }),
        ]);

        Assert.True(code == ExitCode.Ok, error);
    }

    private static async Task WriteJobAsync(TemporaryFolder folder, string graph, string backend)
    {
        var (roles, near, lower) = graph switch
        {
            "tree" => (", { name: site }, { name: top }", "[trainer, site], groupBy: { label: site }", "site"),
            "rings" => (", { name: top }", "[trainer, trainer], groupBy: { label: site }", "trainer"),
            "ring" => ("", "[trainer, trainer]", null),
            _ => (", { name: top }", null, "trainer"),
        };
        string?[] channels =
        [
            near is null ? null : $"{{ name: near, pair: {near}, backend: {backend} }}",
            lower is null ? null : $"{{ name: far, pair: [{lower}, top] }}",
        ];
        var columns = Enumerable.Range(0, Features).ToList();
        var rows = Enumerable.Range(0, 40).Select(row => $"{string.Join(',', columns.Select(x => (row * (x + 1)) % 7))},{"ab"[row % 2]}");
        var token = TestContext.Current.CancellationToken;
        await File.WriteAllLinesAsync(folder["rows.csv"], rows.Prepend($"x{string.Join(",x", columns)},state"), token);
        await File.WriteAllTextAsync(
            folder["job.yaml"],
            $$"""
            job: site-line
            topology:
              roles: [{ name: trainer, isDataConsumer: true }{{roles}}]
              channels: [{{string.Join(", ", channels.OfType<string>())}}]
            datasets:
              - name: rows
                format: csv
                path: rows.csv
                label: state
                labels: { site: north }
                standardize: none
                partition: { kind: blocks, parts: {{s_gateways.Length}} }
            model: { kind: mlp, hidden: [{{Hidden}}] }
            training: { learningRate: 0.0001, steps: 1 }
            rounds: { count: {{Rounds}}, quorum: 100% }
            """,
            token
        );
    }
}
