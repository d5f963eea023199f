using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Members;

/// <summary>Finds the datasets on board that match a job's patterns, by name alone.</summary>
internal static class OnBoard
{
    /// <summary>The new list of datasets; null if nothing has changed.</summary>
    public static List<DatasetOnBoard>? Changed(JobRecord record, IReadOnlyList<string> patterns, FleetView fleet)
    {
        var homes = record
            .Workers.Where(worker => worker is { Dataset: not null, Agent: not null })
            // Only workers with a dataset and an agent are selected, so neither is null.
            .ToLookup(worker => worker.Dataset!, worker => worker.Agent!, StringComparer.Ordinal);
        var now = record.OnBoard.Where(dataset => !HasLeft(dataset.Name, homes[dataset.Name].FirstOrDefault(), fleet)).ToList();
        var names = now.Select(dataset => dataset.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var agent in fleet.Agents.Where(agent => agent.IsCandidate))
        {
            now.AddRange(
                agent.Birth!.Datasets.Where(dataset => // A candidate always has a birth message.
                    SafeToName(dataset.Name)
                    && patterns.Any(pattern => NamePattern.Matches(pattern, dataset.Name))
                    && names.Add(dataset.Name)
                )
            );
        }

        return now.Count == record.OnBoard.Count && now.Zip(record.OnBoard).All(pair => pair.First.Name == pair.Second.Name) ? null : now;
    }

    // The data of an offline agent stays in the job until the agent is drained, or reports that it no longer has the data.
    private static bool HasLeft(string dataset, string? home, FleetView fleet)
    {
        if (home is null || fleet.Find(home) is not { } agent)
        {
            return false;
        }

        var isGone = agent.IsUp
            ? agent.Birth is { } birth && birth.DatasetCount <= birth.Datasets.Count && !agent.Announces(dataset)
            : agent.IsDraining;
        return isGone && !fleet.Holders(dataset).Any(other => other != agent && other.IsUp);
    }

    private static bool SafeToName(string name) => Topology.SafeName.IsSafe(name);
}
