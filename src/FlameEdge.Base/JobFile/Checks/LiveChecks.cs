using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks a Canoe job on live data. It rejects settings that need stored rows, and gives all sites the same scale.</summary>
internal static class LiveChecks
{
    // These keys replay stored rows, or need data that have an end.
    private static readonly string[] s_stored =
    [
        "stream",
        "streamData",
        "lockstep",
        "offers",
        "value",
        "warmUp",
        "batches",
        "batchesPerSecond",
        "scoreEvery",
    ];

    public static void Check(GraphIndex graph)
    {
        var job = graph.Job;
        if (!job.Canoe.IsLive)
        {
            return;
        }

        var root = (SpecMapping)job.Root; // A job with a canoe section is a mapping.
        var canoe = (SpecMapping)root["canoe"]!; // The section is not null, because it holds the key 'live'.
        foreach (var key in s_stored.Where(key => canoe[key] is not null))
        {
            // The loop takes only keys whose node is not null.
            graph.Problems.Add(canoe[key]!, $"canoe: {key} cannot be used with live: true; remove one of them");
        }

        if (job.Evaluation is { } evaluation)
        {
            graph.Problems.Add(
                evaluation.Node,
                "evaluation cannot be used with live: true, because live sites are scored on their new labels; remove it"
            );
        }

        if (job.Model is null or not { Kind: "mlp" or "softmax", Activation: "relu" } || job.Training.Runtime is not null)
        {
            graph.Problems.Add(
                root["model"] ?? root,
                "a live site needs a model of kind mlp or softmax with relu, without a runtime. "
                    + "Train another network on the same labels with 'flame-edge learn DATASET --shared', "
                    + "or write: model: { kind: mlp, hidden: [64, 32] }"
            );
        }

        foreach (var (id, dataset) in job.Datasets.ToList())
        {
            if (dataset.Source is not null)
            {
                graph.Problems.Add(
                    root["datasets"] ?? root,
                    $"dataset '{id}': live data come from telemetry that agents collect, not from files; name only the dataset, and its agent or onBoard"
                );
            }
            else if (dataset.Standardize.Kind == "local")
            {
                graph.Problems.Add(
                    root["datasets"] ?? root,
                    $"dataset '{id}': with standardize: local a site would not understand its neighbours' models; remove it, because live sites share one scale"
                );
            }
            else
            {
                job.Datasets[id] = dataset with
                {
                    IsLive = true,
                    Standardize = dataset.Standardize.Kind == "none" ? new() { Kind = "pooled" } : dataset.Standardize,
                };
            }
        }
    }
}
