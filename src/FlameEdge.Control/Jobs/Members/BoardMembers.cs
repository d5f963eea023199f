using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Members;

/// <summary>Finds the datasets on board that match a job's patterns. A dataset is identified by its agent and its name there.</summary>
internal static class BoardMembers
{
    /// <summary>Finds the datasets that stay in the job and the new ones.</summary>
    /// <param name="patterns">Patterns for the names of the datasets that the job takes.</param>
    /// <returns>The datasets, and why others cannot join; null if all can.</returns>
    public static (List<JoinedDataset> Joined, string? Warning) Of(JobRecord record, IReadOnlyList<string> patterns, FleetView fleet)
    {
        var isLive = JobText.IsLive(record.Text);
        var labels = new GroupLabels(record.Text, new(record.Text, record.Replaced));
        var joined = record
            .Joined.Select(dataset => Marked(dataset, record, fleet))
            .Where(dataset => !HasLeft(dataset, record, fleet, isLive) && labels.LackOf(dataset) is null)
            .ToList();
        var names = new DatasetNames(
            JobText.OwnDatasets(record.Text).Concat(record.UsedNames).Concat(record.Joined.Select(dataset => dataset.Id)),
            record.AbsentDatasets
        );
        // A candidate always has a birth message.
        var births = fleet.Agents.Where(agent => agent.IsCandidate).Select(agent => agent.Birth!);
        return Join(joined, names, patterns, isLive, labels, births);
    }

    /// <summary>Adds the matching datasets that agents have on board.</summary>
    public static (List<JoinedDataset> Joined, string? Warning) Join(
        List<JoinedDataset> joined,
        DatasetNames names,
        IReadOnlyList<string> patterns,
        bool isLive,
        GroupLabels labels,
        IEnumerable<AgentBirth> agents
    )
    {
        var known = joined.Select(dataset => (dataset.Agent, dataset.Name)).ToHashSet();
        List<(string Label, string Agent)> unlabelled = [];
        var found = agents
            .SelectMany(birth => birth.DatasetsFor(isLive), static (birth, dataset) => (Birth: birth, Dataset: dataset))
            .Where(entry => !known.Contains((entry.Birth.Agent, entry.Dataset.Name)) && IsWanted(entry.Dataset.Name, patterns));

        foreach (var (birth, dataset) in found.OrderBy(static entry => entry.Birth.Agent, StringComparer.Ordinal))
        {
            JoinedDataset next = new(dataset.Name, dataset.Name, birth.Agent, labels.Inherit(dataset.Labels, birth));
            if (labels.LackOf(next) is { } label)
            {
                unlabelled.Add((label, birth.Agent));
            }
            else
            {
                joined.Add(next with { Id = names.For(dataset.Name, birth.Agent) });
            }
        }

        return (joined, GroupLabels.Advice(unlabelled));
    }

    private static bool IsWanted(string dataset, IReadOnlyList<string> patterns) =>
        SafeName.IsSafe(dataset) && patterns.Any(pattern => NamePattern.Matches(pattern, dataset));

    // A drained agent finishes the current round before its dataset leaves.
    private static JoinedDataset Marked(JoinedDataset dataset, JobRecord record, FleetView fleet)
    {
        var isDraining = fleet.Find(dataset.Agent!)?.IsDraining == true; // A joined dataset always has an agent.
        return isDraining == dataset.LeavesAfter is not null ? dataset : dataset with { LeavesAfter = isDraining ? record.Round : null };
    }

    // The dataset of an offline agent stays in the job. It leaves when the agent is drained or no longer has the data.
    private static bool HasLeft(JoinedDataset dataset, JobRecord record, FleetView fleet, bool isLive)
    {
        if (fleet.Find(dataset.Agent!) is not { } agent) // A joined dataset always has an agent.
        {
            return false;
        }

        if (dataset.LeavesAfter is { } round)
        {
            return !agent.IsUp || record.Round > round || !record.HasRun || record.Phase != JobPhase.Running;
        }

        return agent.IsUp
            && agent.Birth is { } birth
            && birth.DatasetCount <= birth.Datasets.Count
            && birth.DatasetsFor(isLive).All(known => known.Name != dataset.Name);
    }
}
