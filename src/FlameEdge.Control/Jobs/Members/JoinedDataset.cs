using FlameEdge.Control.Fleet;

namespace FlameEdge.Control.Jobs.Members;

/// <summary>A dataset on board an agent that a job learns from. Datasets with the same name on different agents are distinct.</summary>
/// <param name="Id">Its name in the job, which never changes.</param>
/// <param name="Name">Its name on the agent.</param>
/// <param name="Agent">The agent that has it.</param>
/// <param name="Labels">Its labels; null for none.</param>
internal sealed record JoinedDataset(string Id, string Name, string? Agent = null, IReadOnlyDictionary<string, string>? Labels = null)
{
    /// <summary>The round after which the dataset leaves the job, because its agent is drained; null if it stays.</summary>
    public int? LeavesAfter { get; init; }

    /// <summary>Creates a dataset that is identified by its name alone, on any agent.</summary>
    public static JoinedDataset Of(DatasetOnBoard dataset) => new(dataset.Name, dataset.Name, null, dataset.Labels);
}
