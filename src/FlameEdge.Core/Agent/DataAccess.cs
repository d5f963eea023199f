using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>
/// Limits what a job may read on an agent: files in the data folder, the agent's declared datasets, and files that the job brings. The
/// job's text cannot extend this.
/// </summary>
/// <param name="dataFolder">The data folder; relative paths of the job start there.</param>
/// <param name="facts">Returns the agent's current facts, with its datasets.</param>
/// <param name="brought">Paths of fetched files by the relative path the job has for them.</param>
/// <param name="names">The agent's names for datasets that have another name in the job; null for none.</param>
internal sealed class DataAccess(
    string dataFolder,
    Func<AgentFacts> facts,
    IReadOnlyDictionary<string, string> brought,
    IReadOnlyDictionary<string, string>? names = null
)
{
    private readonly string _root =
        Path.Join(Path.GetFullPath(dataFolder), string.Empty) is var full && Path.EndsInDirectorySeparator(full)
            ? full
            : full + Path.DirectorySeparatorChar;

    private readonly DataFolder _folder = new(dataFolder, brought.Values.Select(path => Path.GetDirectoryName(path)).FirstOrDefault());

    /// <summary>The full path of the data folder.</summary>
    public string Root => _root;

    /// <summary>Opens the job's model and stream. A valid path may still lead outside through a link, or to a declared file.</summary>
    public DataFolder Folder => facts().Declared.Guard(_folder);

    /// <summary>True for a dataset that the job only names and the agent does not have.</summary>
    public bool IsAbsent(DatasetSpec dataset) =>
        dataset.Source is null
        && OwnOf(dataset) is var own
        && facts().Datasets.GetValueOrDefault(own)?.Source is null
        && !IsCollected(own, dataset);

    /// <summary>The dataset with its paths resolved for this agent. It has no source if it is collected on board.</summary>
    /// <exception cref="TopologyException">The job may not read a file, or not in this way. The message names the file.</exception>
    /// <exception cref="DatasetException">The job only names the dataset, and this agent does not have it.</exception>
    public DatasetSpec Resolve(DatasetSpec dataset)
    {
        var declared = facts().Declared;
        var asked = dataset with
        {
            Source = dataset.Source is { } source ? Resolve(source) : null,
            Standardize = dataset.Standardize with { Pool = [.. dataset.Standardize.Pool.Select(Resolve)] },
        };
        asked = declared.Refusal(asked) is { } why ? throw new TopologyException(why) : declared.Confine(asked, _folder);
        if (asked.Source is not null)
        {
            return asked;
        }

        var id = OwnOf(asked);
        return facts().Datasets.GetValueOrDefault(id) is { Source: not null } own ? AsDeclared(own, asked)
            : IsCollected(id, asked) ? asked with { Id = id }
            : throw new DatasetException(
                $"dataset '{id}' is not on this gateway; declare it under datasets or telemetry in the agent's configuration"
            );
    }

    /// <summary>Resolves a path of the job for this agent.</summary>
    /// <exception cref="TopologyException">The path is outside the data folder.</exception>
    public string Resolve(string path)
    {
        var full = Path.GetFullPath(path);
        if (Path.TrimEndingDirectorySeparator(full) == Path.TrimEndingDirectorySeparator(_root))
        {
            return full; // The data folder itself is allowed, because a stream's file names may be relative to it.
        }

        if (full.StartsWith(_root, StringComparison.Ordinal))
        {
            return brought.GetValueOrDefault(full[_root.Length..]) ?? full;
        }

        throw new TopologyException(
            $"the job names {path}, which is outside this gateway's data folder {_root}; "
                + "a job reads that folder, the gateway's declared datasets and files it brings along"
        );
    }

    /// <summary>True if a result of <see cref="Resolve(string)"/> is a file that the job brought.</summary>
    public bool IsBrought(string path) => brought.Values.Contains(path, StringComparer.Ordinal);

    /// <summary>Replaces local paths in a text by the names that the job has for these files.</summary>
    public string Named(string text)
    {
        foreach (var (name, path) in brought)
        {
            text = text.Replace(path, name, StringComparison.Ordinal)
                .Replace(Path.GetFileName(path), Path.GetFileName(name), StringComparison.Ordinal);
        }

        // The job names a dataset of the agent, not its files.
        foreach (var path in facts().Datasets.Values.SelectMany(dataset => dataset.Files))
        {
            text = text.Replace(path, Path.GetFileName(path), StringComparison.Ordinal);
        }

        return _root.Length > 1 ? text.Replace(_root, string.Empty, StringComparison.Ordinal) : text;
    }

    // A job of measured values would learn the numbers that the bands hide.
    private static DatasetSpec AsDeclared(DatasetSpec own, DatasetSpec asked) =>
        own.Source is { Bands.Count: > 0 } && asked.Predicts is PredictionKind.Number or PredictionKind.Classes
            ? throw new TopologyException($"the gateway declares the label of '{own.Id}' with bands, so a job can learn only their classes")
            : own.As(asked, asked.Standardize);

    private bool IsCollected(DatasetId own, DatasetSpec dataset) =>
        facts().Collected.Contains(own)
        || (dataset.IsLive && facts().Birth.Unlabelled?.Contains(own.Value, StringComparer.Ordinal) == true);

    /// <summary>The dataset's name on this agent.</summary>
    public DatasetId OwnOf(DatasetSpec dataset) => names?.GetValueOrDefault(dataset.Id.Value) is { } own ? new(own) : dataset.Id;

    private SourceSpec Resolve(SourceSpec source) =>
        source with
        {
            Paths = [.. source.Paths.Select(Resolve)],
            LabelsPath = source.LabelsPath is { } labels ? Resolve(labels) : null,
        };
}
