using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Members;

/// <summary>
/// Gives unique names to datasets that have the same name on several agents. The first keeps its name; the others get their agent's name
/// appended.
/// </summary>
/// <param name="absent">Datasets that have left the job. They get their former names.</param>
internal sealed class DatasetNames(IEnumerable<string> taken, IEnumerable<JoinedDataset>? absent = null)
{
    // The set is created on first use, because most reviews need no new name.
    private HashSet<string> Taken => field ??= taken.ToHashSet(StringComparer.Ordinal);

    private ILookup<(string? Agent, string Name), string> Absent =>
        field ??= (absent ?? []).ToLookup(static dataset => (dataset.Agent, dataset.Name), static dataset => dataset.Id);

    /// <summary>A unique name for an agent's dataset.</summary>
    public string For(string dataset, string agent)
    {
        if (Absent[(agent, dataset)].FirstOrDefault() is { } former)
        {
            return former;
        }

        if (Taken.Add(dataset))
        {
            return dataset;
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
