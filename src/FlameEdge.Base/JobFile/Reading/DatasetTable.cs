using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>The datasets of a job, and the file entry from which each one came.</summary>
internal sealed class DatasetTable(SpecProblems problems)
{
    private readonly Dictionary<string, IReadOnlyList<DatasetId>> _entries = new(StringComparer.Ordinal);
    private DatasetSpec? _onBoard;

    /// <summary>All datasets, in the order of the file.</summary>
    public Dictionary<DatasetId, DatasetSpec> All { get; } = [];

    /// <summary>Adds the datasets of one entry.</summary>
    public void Add(SpecScalar entry, IReadOnlyList<DatasetSpec> datasets)
    {
        _onBoard ??= datasets is [{ OnBoard: not null } pattern] ? pattern : null;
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

    /// <summary>Resolves a reference to one dataset, to all datasets of the entry with this name, or to an agent's data on board.</summary>
    public IEnumerable<LocatedName> MentionAll(SpecScalar name)
    {
        if (!All.ContainsKey(new(name.Text)) && _entries.TryGetValue(name.Text, out var made))
        {
            return made.Select(id => new LocatedName(id.Value, name));
        }

        // Only a controller knows the agents, so a placeholder stands for the data of this one.
        var mention = Mention(name);
        if (_onBoard is not null && SafeName.IsSafe(name.Text))
        {
            All.TryAdd(new(name.Text), _onBoard with { Id = new(name.Text) });
        }

        return [mention];
    }
}
