using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Benchmarks.Many;

/// <summary>Messages into and out of the broker for a Canoe job of 30 batches. Every tenth site meets a new class.</summary>
internal static class ManySites
{
    private const string WithDirectory = """
          roles: [{ name: site, isDataConsumer: true }, { name: directory }]
          channels:
            - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
            - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
        """;

    private const string WithoutDirectory = """
          roles: [{ name: site, isDataConsumer: true }]
          channels:
            - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
        """;

    public static async Task RunAsync(int sites, bool hasDirectory, TextWriter output)
    {
        using var folder = new TemporaryFolder();
        string[] devices = [.. Enumerable.Range(0, sites).Select(static site => $"press-{site}")];
        foreach (var (index, device) in devices.Index())
        {
            await File.WriteAllTextAsync(folder[$"{device}.csv"], Corners.Csv(device, index % 10 == 0 ? [0, 1] : [0, 1, 2], after: 30));
        }

        var job = $$"""
            job: many
            topology:
            {{(hasDirectory ? WithDirectory : WithoutDirectory)}}
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            datasets: [{ name: presses, devices: [{{string.Join(", ", devices)}}], path: "{device}.csv", label: label }]
            model: { kind: mlp, hidden: [24, 12] }
            training: { batchSize: 16 }
            canoe: { warmUp: {{Corners.WarmUp}}, batches: 30, batchesPerSecond: 2 }
            """;
        await using var broker = await EmbeddedBroker.StartAsync(new EmbeddedBrokerOptions());
        await ToolRun.RunAsync(folder.Path, job, ["--broker", $"{broker.Uri}"], static (_, _) => { });
        var events = await File.ReadAllLinesAsync(Path.Combine(folder["out"], "events.jsonl"));
        var accepted = events.Count(static line => line.Contains("\"accepted\":true", StringComparison.Ordinal));
        var (published, delivered, _) = broker.Traffic;
        output.WriteLine($"{sites} sites: {published + delivered} messages, {published} of them published; {accepted} packets accepted");
    }
}
