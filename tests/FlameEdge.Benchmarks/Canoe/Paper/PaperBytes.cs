using FlameEdge.Benchmarks.Rounds;
using FlameEdge.Cli.Canoe.Broker;
using FlameEdge.Mqtt.Metering;

namespace FlameEdge.Benchmarks.Canoe.Paper;

/// <summary>Runs a stream as a job with a process for each worker, and counts all bytes at mosquitto from joining to leaving.</summary>
internal sealed class PaperBytes(PaperModel model, PaperStream stream)
{
    private const int Batches = PaperStream.TargetBatches + PaperStream.ChangedBatches;

    /// <exception cref="InvalidOperationException">The target got no help, so the bytes would say nothing.</exception>
    public async Task<long> OfCanoeAsync()
    {
        var job = $$"""
            topology:
              roles: [{ name: site, isDataConsumer: true }, { name: directory }]
              channels:
                - { name: metadata, pair: [site, directory], funcTags: { site: [announce], directory: [collect] } }
                - { name: request, pair: [site, directory], funcTags: { site: [ask], directory: [rank] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            training: { batchSize: {{PaperStream.BatchRows}} }
            canoe:
              preset: {{model.Preset}}
              warmUp: {{PaperStream.TargetBatches}}
              batches: {{PaperStream.ChangedBatches}}
              batchesPerSecond: 2
            """;
        var bytes = await CountAsync("canoe", job, "directory_0", "site");
        var events = await File.ReadAllTextAsync(Path.Combine(FolderOf("canoe"), "site_0", "events.jsonl"));
        return events.Contains("\"accepted\":true", StringComparison.Ordinal)
            ? bytes
            : throw new InvalidOperationException($"the target accepted no help; see {FolderOf("canoe")}");
    }

    /// <summary>The bytes of FedAvg with a round every <paramref name="period"/> batches. They do not depend on its steps.</summary>
    public Task<long> OfFederationAsync(int period)
    {
        var job = $$"""
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            training: { learningRate: 0.02, batchSize: {{PaperStream.BatchRows}}, steps: 1 }
            rounds: { count: {{Batches / period}}, quorum: all }
            """;
        return CountAsync($"fedavg-{period}", job, "aggregator_0", "trainer");
    }

    private string FolderOf(string name) => Path.Combine(stream.Folder, $"{model.Name}-{name}");

    private async Task<long> CountAsync(string name, string settings, string server, string role)
    {
        var sites = Enumerable.Range(0, PaperStream.Sites).ToList();
        var datasets = sites.Select(site => $"{{ name: site-{site}, path: site-{site}.npz, classes: {stream.ClassCount} }}");
        var folder = Directory.CreateDirectory(FolderOf(name)).FullName;
        var job = $"{folder}.yaml";
        await File.WriteAllTextAsync(
            job,
            $"job: w1\nseed: 1\nmodel: {model.AsYaml()}\ndatasets: [{string.Join(", ", datasets)}]\n{settings}"
        );
        using var broker = await LoopbackBroker.StartAsync(folder);
        await using var relay = BrokerRelay.Start(new(broker.Address));
        await BrokerJob.RunAsync(job, relay.Uri, folder, [server, .. sites.Select(site => $"{role}_{site}")], CancellationToken.None);
        return BrokerBytes.Of(relay.Bytes).Total;
    }
}
