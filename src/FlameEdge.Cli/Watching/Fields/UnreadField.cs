using FlameEdge.Topology;

namespace FlameEdge.Cli.Watching.Fields;

/// <summary>A field that a dataset could read.</summary>
/// <param name="Source">The dataset as it would be with this field.</param>
/// <param name="Why">Why the field is left out.</param>
internal sealed record UnreadField(string Name, DatasetItem Source, string Why = "a person's choice")
{
    /// <summary>True if a dataset reads this field from the same topics.</summary>
    public bool IsReadBy(DatasetItem dataset) => dataset.Fields.Contains(Name) && TopicFilter.Overlap(FilterIn(dataset), FilterIn(Source));

    private string FilterIn(DatasetItem dataset) => $"{dataset.Telemetry["topics"]?[Name] ?? dataset.Telemetry["filter"]}";
}
