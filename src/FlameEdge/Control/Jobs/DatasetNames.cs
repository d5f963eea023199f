using FlameEdge.Control.Fleet;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Control.Jobs;

/// <summary>Names for datasets of equal devices: the first keeps its own, each further one gets that of its device added.</summary>
internal sealed class DatasetNames(IEnumerable<string> taken)
{
    /// <summary>What agents list under <see cref="AgentBirth.Supports"/> that find their data under another name than the job's.</summary>
    public const string Support = "dataset-ids";

    // Most reviews need no new name.
    private HashSet<string> Taken => field ??= taken.ToHashSet(StringComparer.Ordinal);

    /// <summary>A name for a dataset; null where its agent is of the first release, finds data by the job's name alone, and that is taken.</summary>
    public string? For(string dataset, AgentBirth agent) => For(dataset, agent.Agent, agent.Supports.Contains(Support));

    /// <summary>A name for a dataset; null where it must keep its own, and that is taken.</summary>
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
