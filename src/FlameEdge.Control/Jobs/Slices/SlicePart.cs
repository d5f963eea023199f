namespace FlameEdge.Control.Jobs.Slices;

/// <summary>Workers of a slice that follow each other in the plan, with the same groups and the same settings of their datasets.</summary>
/// <param name="Groups">Their group on each channel.</param>
/// <param name="Workers">For each worker: its name, its agent and, if it has them, its dataset and the dataset's name on the agent.</param>
internal sealed record SlicePart(Dictionary<string, string> Groups, List<string[]> Workers)
{
    /// <summary>
    /// The dataset in the job text that has the same settings as these workers' datasets; null if their own datasets are in the text.
    /// </summary>
    public string? Like { get; init; }
}
