using System.Text.Json.Nodes;

namespace FlameEdge.Cli.Searching;

/// <summary>Writes the choice of <c>--rebirth</c> into Sparkplug datasets.</summary>
internal static class RebirthKey
{
    /// <summary>The Sparkplug datasets of an agent's settings.</summary>
    public static IEnumerable<JsonObject> DatasetsOf(JsonObject? settings) =>
        (settings?["telemetry"] as JsonArray ?? []).OfType<JsonObject>().Where(IsSparkplug);

    /// <summary>Sets or removes the key. Datasets of other formats stay as they are.</summary>
    public static void Set(IEnumerable<JsonObject> datasets, bool isAllowed)
    {
        foreach (var dataset in datasets.Where(IsSparkplug))
        {
            if (isAllowed)
            {
                dataset["rebirth"] = true;
            }
            else
            {
                dataset.Remove("rebirth");
            }
        }
    }

    private static bool IsSparkplug(JsonObject dataset) => $"{dataset["format"]}" == "sparkplug";
}
