using FlameEdge.Agent;
using FlameEdge.Models;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Canoe;

/// <summary>Two folders of tones, with a subfolder for each class. The press has only ten windows of a worn bearing.</summary>
[Trait("group", "all")]
public sealed class FolderSiteTests : Tool
{
    private const int Samples = 64;
    private static readonly string[] s_classes = ["ok", "unbalance", "worn"];
    private readonly PortableRandom _random = new(3);

    [Fact]
    public async Task With_the_defaults_a_site_asks_for_its_rare_class_and_its_model_recognises_new_recordings()
    {
        WriteTones("press", 200, 200, 10);
        WriteTones("lathe", 150, 150, 150);
        WriteTones("new", 20, 20, 20);
        var job = Write(
            "job.yaml",
            """
            job: tones
            topology:
              roles: [{ name: site, isDataConsumer: true }]
              channels:
                - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            datasets:
              - { name: machines, devices: [press, lathe], path: '{device}', format: wav, window: { samples: 64, features: samples } }
            model: { kind: cnn }
            training: { batchSize: 16 }
            canoe: { classes: [ok, unbalance, worn] }
            """
        );
        var results = Path.Combine(Folder, "out");

        var run = await RunAsync("run", job, "--out", results);
        var predicted = await RunAsync("model", "predict", Path.Combine(results, "site_0", "predictor.onnx"), Path.Combine(Folder, "new"));

        Assert.Equal(ExitCode.Ok, run.Exit);
        Assert.Matches(
            "\"verdict\",\"site\":\"site_0\",\"batch\":1,.*\"classes\":\\[\"worn\"].*\"accepted\":true",
            await File.ReadAllTextAsync(Path.Combine(results, "events.jsonl"), TestContext.Current.CancellationToken)
        );
        Assert.Matches(@"accuracy (1\.0|0\.9)", predicted.Output + predicted.Error);
    }

    private void WriteTones(string site, params int[] windows)
    {
        foreach (var (label, count) in windows.Index())
        {
            var folder = Directory.CreateDirectory(Path.Combine(Folder, site, s_classes[label])).FullName;
            var sound = Enumerable.Range(0, count * Samples).Select(at => (0.5 * Math.Sin((0.4 + label) * at)) + (0.05 * _random.Normal()));
            File.WriteAllBytes(Path.Combine(folder, "1.wav"), new WavBytes().Of([.. sound]));
        }
    }
}
