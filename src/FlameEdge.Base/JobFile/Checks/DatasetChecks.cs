using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Checks that every dataset exists, belongs to one worker of its role, and leads to exactly one association.</summary>
internal static class DatasetChecks
{
    public static void Check(GraphIndex graph)
    {
        var job = graph.Job;
        var isOwn = job.Roles.TrueForAll(static role => role.Program is { } program && !Programs.BuiltIn.Contains(program.Value));

        // A stored stream provides the rows of all its sites. A job of the user's own programs may need no rows.
        var needsRows = job.Canoe.Stream is null && !(isOwn && job.Datasets.Count == 0);
        if (needsRows && job.Roles.Count > 0 && job.Roles.TrueForAll(role => !role.IsDataConsumer))
        {
            graph.Problems.Add(job.Root, "no role consumes data; set isDataConsumer: true on the one that learns");
        }

        if (job.Evaluation is { } evaluation && !job.Datasets.ContainsKey(new(evaluation.Value)))
        {
            graph.Problems.Add(
                evaluation.Node,
                $"evaluation names the unknown dataset '{evaluation.Value}'; declare it under datasets{Hint(graph, evaluation.Value)}"
            );
        }

        foreach (var role in graph.Roles)
        {
            if (role.IsDataConsumer)
            {
                CheckConsumer(graph, role);
                continue;
            }

            role.Resolved.ForEach(association => association.WorkerCount = role.Replica);
            if (role.DatasetGroups is [var first, ..])
            {
                graph.Problems.Add(
                    first.Group.Node,
                    $"{role} consumes no data but is given datasets; set isDataConsumer: true, or give them to another role"
                );
            }
        }
    }

    private static void CheckConsumer(GraphIndex graph, RoleDraft role)
    {
        if (role.DatasetGroups is not { } groups)
        {
            return;
        }

        if (groups.Count == 0)
        {
            graph.Problems.Add(role.Name.Node, $"{role} consumes data but has no datasets; give it some, by group");
        }

        NameOnce(graph, role, groups);
        var byLabel = new AssociationLookup(role);
        foreach (var group in groups)
        {
            CheckDatasets(graph, role, group);
            if (role.Resolved.Count == 0)
            {
                continue;
            }

            var found = byLabel.Find(group.Group.Value, out var isAmbiguous);
            if (found is null)
            {
                graph.Problems.Add(
                    group.Group.Node,
                    $"{role}: no groupAssociation knows the dataset group '{group.Group.Value}'; "
                        + $"add one that names it, or rename the group{graph.Problems.Hint(group.Group.Value, byLabel.Labels)}"
                );
            }
            else if (isAmbiguous)
            {
                graph.Problems.Add(
                    group.Group.Node,
                    $"{role}: the dataset group '{group.Group.Value}' fits several groupAssociations; use a label that only one of them names"
                );
            }
            else
            {
                found.WorkerCount += group.Datasets.Count;
            }
        }
    }

    // One worker learns from a dataset, however often it is named.
    private static void NameOnce(GraphIndex graph, RoleDraft role, List<DatasetGroupDraft> groups)
    {
        var taken = new HashSet<string>(StringComparer.Ordinal);
        for (var at = 0; at < groups.Count; at++)
        {
            var kept = groups[at].Datasets.Where(dataset => taken.Add(dataset.Value)).ToList();
            foreach (var again in groups[at].Datasets.Except(kept))
            {
                graph.Problems.Note(
                    $"{again.Node.Position}: {role}: the dataset '{again.Value}' is given twice; one worker learns from it"
                );
            }

            if (kept.Count == 0 && groups[at].Datasets.Count > 0)
            {
                groups.RemoveAt(at--); // All of its datasets belong to earlier groups.
            }
            else
            {
                groups[at] = groups[at] with { Datasets = kept };
            }
        }
    }

    private static void CheckDatasets(GraphIndex graph, RoleDraft role, DatasetGroupDraft group)
    {
        if (group.Datasets.Count == 0)
        {
            graph.Problems.Add(
                group.Group.Node,
                $"{role}: the dataset group '{group.Group.Value}' is empty; name its datasets, or remove it"
            );
        }

        foreach (var dataset in group.Datasets)
        {
            if (!graph.Job.Datasets.ContainsKey(new(dataset.Value)))
            {
                graph.Problems.Add(
                    dataset.Node,
                    $"{role}: unknown dataset '{dataset.Value}' in group '{group.Group.Value}'; declare it under datasets{Hint(graph, dataset.Value)}"
                );
            }
        }
    }

    private static string Hint(GraphIndex graph, string name) => graph.Problems.Hint(name, graph.Job.Datasets.Keys.Select(id => id.Value));
}

/// <summary>Finds the association that names a dataset group's label on any channel.</summary>
internal sealed class AssociationLookup
{
    private readonly Dictionary<string, (ResolvedAssociation First, bool IsAmbiguous)> _byLabel = new(StringComparer.Ordinal);

    public AssociationLookup(RoleDraft role)
    {
        foreach (var association in role.Resolved)
        {
            foreach (var label in association.Groups.Values.Select(group => group.Value).Distinct(StringComparer.Ordinal))
            {
                if (
                    !_byLabel.TryAdd(label, (association, false))
                    && !_byLabel[label].IsAmbiguous
                    && !_byLabel[label].First.IsSameAs(association)
                )
                {
                    _byLabel[label] = (_byLabel[label].First, true);
                }
            }
        }
    }

    public IEnumerable<string> Labels => _byLabel.Keys;

    public ResolvedAssociation? Find(string label, out bool isAmbiguous)
    {
        isAmbiguous = _byLabel.TryGetValue(label, out var found) && found.IsAmbiguous;
        return found.First;
    }
}
