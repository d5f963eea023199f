namespace FlameEdge.Topology.Reading;

/// <summary>The datasets of a job, and the file entry from which each one came.</summary>
internal sealed class DatasetTable(SpecProblems problems)
{
    private readonly Dictionary<string, IReadOnlyList<DatasetId>> _entries = new(StringComparer.Ordinal);

    /// <summary>All datasets, in the order of the file.</summary>
    public Dictionary<DatasetId, DatasetSpec> All { get; } = [];

    /// <summary>Adds the datasets of one entry.</summary>
    public void Add(SpecScalar entry, IReadOnlyList<DatasetSpec> datasets)
    {
        foreach (var dataset in datasets.Where(dataset => !All.TryAdd(dataset.Id, dataset)))
        {
            problems.Add(entry, $"two datasets are named '{dataset.Id}'; rename an entry, or merge its devices (merge: true)");
        }

        if (!_entries.TryAdd(entry.Text, [.. datasets.Select(dataset => dataset.Id)]))
        {
            problems.Add(entry, $"two entries of datasets are named '{entry.Text}'; rename one of them");
        }
    }

    /// <summary>Resolves a reference to one dataset. A device may be named in its original spelling.</summary>
    public LocatedName Mention(SpecScalar name) => All.ContainsKey(new(name.Text)) ? LocatedName.Of(name) : Naming.Mention(name);

    /// <summary>Resolves a reference to one dataset, or to all datasets of the entry with this name.</summary>
    public IEnumerable<LocatedName> MentionAll(SpecScalar name) =>
        !All.ContainsKey(new(name.Text)) && _entries.TryGetValue(name.Text, out var made)
            ? made.Select(id => new LocatedName(id.Value, name))
            : [Mention(name)];
}
