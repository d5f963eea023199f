using FlameEdge.Planning;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run.Sites;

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

    /// <summary>
    /// Gives a job's tree an entry under <c>datasets</c> for each site, and returns it. The settings apply to all of them.
    /// </summary>
    public SpecMapping Divide(SpecMapping tree)
    {
        if (AreFolders && DatasetEntry.Of(tree) is { } whole)
        {
            var paths = DeviceFiles.Of([.. _sites.Select(static site => site.Key)]);

            // Where names are not unique, OwnNames has others. So each device has a safe name here.
            var names = paths.OwnNames() ?? [.. paths.Devices.Select(static device => SafeName.From(device)!)];
            DatasetEntry.Replace(
                tree,
                _sites.Select(
                    (site, at) =>
                        DatasetEntry.Merged(DatasetEntry.Part(whole, site.ToHashSet().Contains), names[at], at > 0 ? names[0] : null)
                )
            );
        }

        return tree;
    }
}
