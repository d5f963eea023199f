using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Lets the tables of a valid job with a built-in network offer a common scale, unless its author has chosen one.</summary>
internal static class NetworkDefaults
{
    public static void Apply(GraphIndex graph)
    {
        // Each Canoe site has its own scale.
        if (
            graph.Job is not { Model.Kind: "softmax" or "mlp" }
            || graph.Roles.Any(role => graph.TagsOf(role).Contains(FunctionTags.Exchange))
        )
        {
            return;
        }

        var datasets = graph.Job.Datasets;
        foreach (var dataset in datasets.Values.Where(IsUnscaledTable).ToList())
        {
            datasets[dataset.Id] = dataset with { OffersScale = true };
        }
    }

    private static bool IsUnscaledTable(DatasetSpec dataset) =>
        dataset is { Standardize: { Kind: "none", IsWritten: false }, Source: null or { Format: "csv", Scale: 1 } };
}
