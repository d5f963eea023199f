using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>Writes the job that lets all agents with one telemetry dataset learn together. The job has the dataset's name.</summary>
internal static class SensorJob
{
    private const string EarlyStop = ", earlyStop: 5";

    // An answer may give only 40 rows. Two epochs of those are so few steps that a network stays at chance on real vibration.
    private const string RawTraining = $"optimizer: adam, learningRate: {JobOutline.DeepLearningRate}, steps: 100";

    /// <param name="dataset">The dataset's name on all agents.</param>
    /// <param name="isShared">True for one federated model, false for a live Canoe job.</param>
    /// <param name="isRaw">True if the dataset has raw samples. A shared model is then a network that takes them.</param>
    public static string Yaml(string dataset, bool isShared, bool isRaw = false) =>
        (isShared ? Shared(dataset, isRaw) : Canoe(dataset)).ReplaceLineEndings("\n");

    /// <summary>The job for pictures or clips. It has the model that <c>run</c> gives their folders.</summary>
    /// <param name="format"><c>images</c> or <c>wav</c>.</param>
    public static string OfMedia(string dataset, string format)
    {
        var (files, rounds) = format == SampleFormats.Sound ? ("clips", "rounds: { earlyStop: 20 }\n") : ("pictures", "");
        var job = $$"""
            # All gateways grow trees from the features of their labelled {{files}}, again every day.
            job: "{{dataset}}"
            topology:
              roles:
                - { name: trainer, isDataConsumer: true }
                - { name: aggregator }
              channels:
                - { name: param, pair: [trainer, aggregator] }
            datasets:
              - { name: "{{dataset}}", onBoard: "{{dataset}}", holdOut: 20% }
            model: { kind: trees }
            {{rounds}}fleet: { repeat: 24h }

            """;
        return job.ReplaceLineEndings("\n");
    }

    /// <summary>The shared job as earlier releases wrote it.</summary>
    public static string FormerShared(string dataset) => Yaml(dataset, isShared: true).Replace(EarlyStop, "", StringComparison.Ordinal);

    private static string Canoe(string dataset) =>
        $$"""
            # Each gateway learns from its own sensors, and borrows the faults that others know.
            job: "{{dataset}}"
            topology:
              roles:
                - { name: site, isDataConsumer: true }
              channels:
                - { name: metadata, pair: [site, site], funcTags: { site: [announce] } }
                - { name: packet, pair: [site, site], funcTags: { site: [exchange] } }
            datasets:
              - { name: "{{dataset}}", onBoard: "{{dataset}}" }
            model: { kind: mlp, hidden: [64, 32] }
            canoe: { live: true, preset: sensors }

            """;

    private static string Shared(string dataset, bool isRaw) =>
        $$"""
            # All gateways train one model from their labelled rows, again every hour.
            job: "{{dataset}}"
            topology:
              roles:
                - { name: trainer, isDataConsumer: true }
                - { name: aggregator }
              channels:
                - { name: param, pair: [trainer, aggregator] }
            datasets:
              - { name: "{{dataset}}", onBoard: "{{dataset}}", standardize: pooled, holdOut: 20% }
            model: { kind: {{(isRaw ? "cnn" : "softmax")}} }
            training: { {{(isRaw ? RawTraining : "learningRate: 0.5, epochs: 2")}} }
            rounds: { count: 20{{EarlyStop}} }
            fleet: { repeat: 1h }

            """;
}
