namespace FlameEdge.View.Devices;

/// <summary>The classes of a dataset on one agent.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Dataset">The dataset.</param>
/// <param name="Classes">Its classes, the healthy one first.</param>
/// <param name="HasOtherModel">True if its monitor names a file, or a job with another name than the dataset.</param>
internal sealed record ClassRow(string Agent, string Dataset, IReadOnlyList<string> Classes, bool HasOtherModel);
