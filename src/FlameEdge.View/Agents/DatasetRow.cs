using FlameEdge.Control.Fleet;

namespace FlameEdge.View.Agents;

/// <summary>A dataset on an agent.</summary>
/// <param name="Name">The dataset's name.</param>
/// <param name="Rows">Number of its rows; null if the agent has not counted them.</param>
/// <param name="Classes">The number of labelled rows by class; null unless the dataset comes from sensors.</param>
/// <param name="Waiting">The dataset's progress towards its first window.</param>
internal sealed record DatasetRow(string Name, long? Rows, IReadOnlyDictionary<string, int>? Classes, string? Waiting)
{
    /// <summary>Lists an agent's datasets, both from sensors and from files.</summary>
    public static IReadOnlyList<DatasetRow> AllOf(AgentBirth birth)
    {
        var collected = birth.Telemetry?.Select(static one => new DatasetRow(one.Key, null, one.Value.Rows, one.Value.Waiting)) ?? [];
        var stored = birth.DatasetsFor(isLive: true).Select(static dataset => new DatasetRow(dataset.Name, dataset.Rows, null, null));
        return [.. collected.Concat(stored).DistinctBy(static dataset => dataset.Name, StringComparer.Ordinal)];
    }
}
