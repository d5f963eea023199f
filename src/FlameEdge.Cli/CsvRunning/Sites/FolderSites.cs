using FlameEdge.Planning;
using FlameEdge.Running;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.CsvRunning.Sites;

/// <summary>Makes one site of each folder of tables, if a command line names several folders. Any other file is a site.</summary>
internal sealed class FolderSites
{
    private readonly List<IGrouping<string, int>> _sites;

    /// <param name="words">The files, folders and patterns, as they were typed.</param>
    /// <param name="files">The full paths of the job's files.</param>
    public FolderSites(IReadOnlyList<string> words, IReadOnlyList<string> files)
    {
        var folders = FileSearch
            .Expand(words)
            .Select(static path => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path)))
            .Intersect(files.Select(Path.GetDirectoryName).OfType<string>(), StringComparer.Ordinal)
            .ToHashSet(StringComparer.Ordinal);
        AreFolders = folders.Count > 1;
        _sites = [.. Enumerable.Range(0, files.Count).GroupBy(at => SiteOf(files[at]), StringComparer.Ordinal)];

        string SiteOf(string file) => Path.GetDirectoryName(file) is { } folder && folders.Contains(folder) ? folder : file;
    }

    /// <summary>True if the sites are folders.</summary>
    public bool AreFolders { get; }

    /// <summary>The job's tree, with an entry under <c>datasets</c> for each site. The settings apply to all of them.</summary>
    public SpecMapping TreeOf(JobOutline job, GivenSettings settings)
    {
        var tree = settings.TreeOf(job);
        if (!AreFolders)
        {
            return tree;
        }

        var paths = DeviceFiles.Of([.. _sites.Select(static site => site.Key)]);

        // Where names are not unique, OwnNames has others. So each device has a safe name here.
        var names = paths.OwnNames() ?? [.. paths.Devices.Select(static device => SafeName.From(device)!)];
        List<SpecNode> entries = [];
        foreach (var (site, name) in _sites.Zip(names))
        {
            // The entries share no nodes, because the job reader replaces parameters in place.
            if (GivenSettings.EntryOf(settings.TreeOf(job)) is not { } whole)
            {
                return tree;
            }

            var entry = DatasetEntry.Part(whole, site.ToHashSet().Contains);
            entry.Set(Text("name"), Text(name));
            entry.Set(Text("merge"), Text("true"));
            if (entries.Count > 0 && entry["standardize"] is SpecScalar { Text: "pooled" })
            {
                entry.Set(Text("standardize"), new SpecMapping(tree.Position, [new SpecEntry(Text("like"), Text(names[0]))]));
            }

            entries.Add(entry);
        }

        tree.Set(Text("datasets"), new SpecSequence(tree.Position, entries));
        return tree;

        SpecScalar Text(string text) => new(tree.Position, text);
    }
}
