using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Cli.Run;

/// <summary>The folders of pictures or recordings that a command line names, at the level above their classes.</summary>
internal sealed record SiteFolders(IReadOnlyList<ClassFolder> Folders)
{
    /// <summary>The path of each site.</summary>
    public IReadOnlyList<string> Paths => [.. Folders.Select(static folder => folder.Name)];

    /// <summary>The files of all sites.</summary>
    public long FileCount => Folders.Sum(static folder => (long)folder.Files.Count);

    /// <summary>Lists the folders. Null if one cannot be listed; the run then reports why.</summary>
    /// <param name="hasClasses">True to go down while all sites have only one folder, which then is no class.</param>
    public static SiteFolders? Of(IReadOnlyList<string> paths, string format, bool hasClasses)
    {
        try
        {
            var sites = new SiteFolders([.. paths.Select(path => ClassFolder.Of(DataFolder.Everywhere, [path], format))]);
            return hasClasses && sites.Below() is { } deeper && Of(deeper, format, hasClasses) is { } found && found.Classes().Count > 1
                ? found
                : sites;
        }
        catch (DatasetException)
        {
            return null;
        }
    }

    private List<string> Classes() =>
        [
            .. Folders
                .SelectMany(static folder => folder.Files, static (_, file) => file.Class)
                .OfType<string>()
                .Distinct(StringComparer.Ordinal),
        ];

    private string[]? Below() =>
        Classes() is [var only] && Paths.Select(path => Path.Combine(path, only)).ToArray() is var deeper && deeper.All(Directory.Exists)
            ? deeper
            : null;
}
