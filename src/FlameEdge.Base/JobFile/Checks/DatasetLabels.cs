using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>Derives groups from the tags of datasets (the key <c>labels</c>), such as <c>region: north</c>.</summary>
internal sealed class DatasetLabels(GraphIndex graph)
{
    /// <summary>
    /// The group that a plan shows as a placeholder. The tags that datasets get from their agents are known only in a fleet.
    /// </summary>
    public const string AnyGroup = "any";

    private readonly Dictionary<string, IReadOnlyList<LocatedName>> _byRole = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _safe = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _original = new(StringComparer.Ordinal);
    private readonly HashSet<string> _reported = new(StringComparer.Ordinal);
    private readonly HashSet<string> _inherited = new(StringComparer.Ordinal);
    private IReadOnlyList<LocatedName>? _all;

    /// <summary>All datasets that a worker learns from.</summary>
    public IReadOnlyList<LocatedName> Datasets =>
        _all ??= [.. graph.Roles.Where(role => role.IsDataConsumer).SelectMany(DatasetsOf).DistinctBy(dataset => dataset.Value)];

    /// <summary>
    /// The datasets of a data consumer. If it names none and is the only consumer, it gets all datasets except the evaluation dataset.
    /// </summary>
    public IReadOnlyList<LocatedName> DatasetsOf(RoleDraft role)
    {
        if (!_byRole.TryGetValue(role.Name.Value, out var datasets))
        {
            datasets = role.DatasetGroups is { } groups ? [.. groups.SelectMany(group => group.Datasets)] : role.Datasets ?? AllOf(role);
            _byRole.Add(role.Name.Value, datasets);
        }

        return datasets;
    }

    /// <summary>The groups that the values of a tag form, in the order of the datasets.</summary>
    public IEnumerable<string> ValuesOf(LocatedName label) =>
        Datasets.Select(dataset => ValueOf(dataset, label)).OfType<string>().Distinct(StringComparer.Ordinal);

    /// <summary>
    /// The group for a dataset's tag. Null if the dataset is unknown. Also null, and reported once, if the tag is missing or its value is
    /// not a usable name.
    /// </summary>
    public string? ValueOf(LocatedName dataset, LocatedName label)
    {
        if (!graph.Job.Datasets.TryGetValue(new(dataset.Value), out var spec))
        {
            return null;
        }

        var labels = spec.Labels;
        if (spec.OnBoard is not null && !labels.ContainsKey(label.Value))
        {
            return AnyGroup;
        }

        if (!labels.TryGetValue(label.Value, out var value))
        {
            return Inherited(spec, label);
        }

        return _safe.TryGetValue(value, out var known) ? known : MakeSafe(value, label);
    }

    // A similar label means a typing error, so that job does not wait for a label of the agent.
    private string? Inherited(DatasetSpec dataset, LocatedName label)
    {
        var hint = graph.Problems.Hint(label.Value, dataset.Labels.Keys);
        var lack = $"groupBy label '{label.Value}': dataset '{dataset.Id}' has no such tag";
        if (dataset.Agent is null || hint.Length > 0)
        {
            ReportOnce(label, $"{lack}; add it under the dataset's 'labels'{hint}");
            return null;
        }

        graph.Job.Datasets[dataset.Id] = dataset with { OpenLabel = label.Value };
        if (_inherited.Add(label.Value))
        {
            graph.Problems.Note($"{lack}, so it takes that of its agent in a fleet");
        }

        return AnyGroup;
    }

    private string? MakeSafe(string value, LocatedName label)
    {
        if (SafeName.From(value) is not { } name)
        {
            ReportOnce(
                label,
                $"groupBy label '{label.Value}': its value '{value}' cannot name a group; "
                    + $"use letters a-z, digits and dashes, and none of {string.Join(", ", SafeName.Reserved)}"
            );
            return null;
        }

        if (!_original.TryAdd(name, value))
        {
            ReportOnce(
                label,
                $"groupBy label '{label.Value}': '{value}' and '{_original[name]}' would both be the group '{name}'; rename one of them"
            );
        }
        else if (name != value)
        {
            graph.Problems.Note($"'{value}' becomes '{name}' (group)");
        }

        _safe.Add(value, name);
        return name;
    }

    private void ReportOnce(LocatedName label, string message)
    {
        if (_reported.Add(label.Value))
        {
            graph.Problems.Add(label.Node, message);
        }
    }

    private IReadOnlyList<LocatedName> AllOf(RoleDraft role) =>
        graph.Roles.Any(other => other.IsDataConsumer && other != role)
            ? []
            :
            [
                .. graph
                    .Job.Datasets.Keys.Where(id => id.Value != graph.Job.Evaluation?.Value)
                    .Select(id => new LocatedName(id.Value, role.Name.Node)),
            ];
}
