using FlameEdge.Control.Fleet;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Control.Jobs.Members;

/// <summary>
/// Gives unique names to datasets that have the same name on several agents. The first keeps its name; the others get their agent's name
/// appended.
/// </summary>
/// <param name="absent">Datasets that have left the job. They get their former names.</param>
internal sealed class DatasetNames(IEnumerable<string> taken, IEnumerable<JoinedDataset>? absent = null)
{
    /// <summary>
    /// An agent lists this under <see cref="AgentBirth.Supports"/> if the job's name for a dataset may differ from the agent's.
    /// </summary>
    public const string Support = "dataset-ids";

    // The set is created on first use, because most reviews need no new name.
    private HashSet<string> Taken => field ??= taken.ToHashSet(StringComparer.Ordinal);

    private ILookup<(string? Agent, string Name), string> Absent =>
        field ??= (absent ?? []).ToLookup(static dataset => (dataset.Agent, dataset.Name), static dataset => dataset.Id);

    /// <summary>
    /// A unique name for a dataset; null if its name is taken and its agent is of the first release, which needs that exact name.
    /// </summary>
    public string? For(string dataset, AgentBirth agent) =>
        Absent[(agent.Agent, dataset)].FirstOrDefault() ?? For(dataset, agent.Agent, agent.Supports.Contains(Support));

    /// <summary>A unique name for a dataset; null if its name is taken and cannot be changed.</summary>
    public string? For(string dataset, string agent, bool canChange)
    {
        if (Taken.Add(dataset))
        {
            return dataset;
        }

        if (!canChange)
        {
            return null;
        }

        for (var number = 1; ; number++)
        {
            var end = number == 1 ? string.Empty : $"-{number}";
            var whole = $"{dataset}-{agent}";
            var name = $"{whole[..Math.Min(whole.Length, SafeName.MaxLength - end.Length)].TrimEnd('-')}{end}";
            if (Taken.Add(name))
            {
                return name;
            }
        }
    }
}
