using FlameEdge.Agent;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Canoe;

/// <summary>Two sites with a PyTorch network that has batch normalization and dropout. Only the lathe knows a worn bearing.</summary>
[Trait("group", "all")]
public sealed class OwnNetworkJobTests : Tool
{
    private const int WarmUp = 40;
    private static readonly string s_sample = Path.Combine(SharedData.RepositoryRoot, "samples", "pytorch-cnn");

    [Fact]
    public async Task A_site_accepts_the_patch_of_its_neighbour()
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var events = Path.Combine(Folder, "out", "events.jsonl");
        string[] run = ["run", WriteJob("[bearing, ok, unbalance]"), "--out", Path.Combine(Folder, "out")];

        var running = FlameEdgeHost.RunAsync(run, roles: null, engines: null, TextWriter.Null, TextWriter.Null, stopping.Token);
        await Eventually.HoldsAsync(() => running.IsCompleted || VerdictIn(events) is not null);
        await stopping.CancelAsync();
        await running;

        Assert.Matches("\"site\":\"site_0\".*\"classes\":\\[\"bearing\"].*\"accepted\":true", VerdictIn(events));
    }

    [Fact]
    public async Task Validate_reports_a_network_that_lacks_an_output_for_a_class()
    {
        var fitting = await RunAsync("job", "validate", WriteJob("[bearing, ok, unbalance]"));
        var (exit, output, error) = await RunAsync("job", "validate", WriteJob("[bearing, ok, unbalance, cavitation]"));

        Assert.Equal(ExitCode.Ok, fitting.Exit);
        Assert.Equal(ExitCode.BadData, exit);
        Assert.Contains("net.onnx has no output for the class 'cavitation'", output + error, StringComparison.Ordinal);
        Assert.Contains("last layer 4 outputs", output + error, StringComparison.Ordinal);
    }

    private static string? VerdictIn(string events)
    {
        if (!File.Exists(events))
        {
            return null;
        }

        using var file = new StreamReader(new FileStream(events, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
        return file.ReadToEnd()
            .Split('\n')
            .SkipLast(1)
            .FirstOrDefault(static line => line.Contains("\"verdict\"", StringComparison.Ordinal));
    }

    private string WriteJob(string classes)
    {
        var lines = File.ReadAllLines(Path.Combine(s_sample, "press.csv"));
        var known = lines[1..].Where(static line => !line.StartsWith("bearing", StringComparison.Ordinal)).ToList();
        var before = Enumerable.Range(0, 16 * WarmUp).Select(row => known[row % known.Count]);
        Write("press.csv", string.Join('\n', [lines[0], .. before, .. lines[1..]]));
        File.Copy(Path.Combine(s_sample, "lathe.csv"), Path.Combine(Folder, "lathe.csv"), overwrite: true);
        File.Copy(Path.Combine(s_sample, "net.onnx"), Path.Combine(Folder, "net.onnx"), overwrite: true);
        return Write(
            "job.yaml",
            $$"""
            job: patches
            topology:
              roles: [{ name: site, isDataConsumer: true }, { name: directory }]
              channels:
                - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
                - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            datasets: [{ name: machines, devices: [press, lathe], path: '{device}.csv', label: state }]
            model: { kind: onnx, path: net.onnx }
            training: { batchSize: 16 }
            canoe: { classes: {{classes}}, warmUp: {{WarmUp}}, batches: 30 }
            """
        );
    }
}
