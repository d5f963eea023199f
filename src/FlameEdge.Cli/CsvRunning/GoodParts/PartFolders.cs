using FlameEdge.Cli.Output;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Predicting;

namespace FlameEdge.Cli.CsvRunning.GoodParts;

/// <summary>Divides a site's folder for an autoencoder. Only <c>train</c> is learned and sets the limit.</summary>
internal sealed class PartFolders
{
    private readonly ClassFolder _site;

    public PartFolders(ClassFolder site)
    {
        _site = site;
        Learned = FoldersNamed(FolderLevels.IsLearned) is [var only] ? only : site.Name;
        Classes = SubfoldersOf(Learned);
        Tests = IsDivided ? [.. FoldersNamed(FolderLevels.IsScored).Where(IsBesideLearned)] : [];
    }

    /// <summary>The folder to learn from.</summary>
    public string Learned { get; }

    /// <summary>True if only a part of the site's folder is learned.</summary>
    public bool IsDivided => Learned != _site.Name;

    /// <summary>The folders to try the model on.</summary>
    public IReadOnlyList<string> Tests { get; }

    /// <summary>The names of the classes that are learned as usual.</summary>
    public IEnumerable<string> Usual => ClassAbove(Learned) is { } name ? [name] : Classes;

    private string[] Classes { get; }

    /// <summary>The class of a folder such as <c>good/test</c>; null if the site has another form.</summary>
    public string? ClassAbove(string folder) =>
        Classes is [] && StepsTo(folder) is [.., var name, _] && Tests.Any(test => !AreSiblings(test, Learned)) ? name : null;

    /// <summary>One line for each thing that the user should know before the run.</summary>
    public IEnumerable<string> Decisions()
    {
        if (IsDivided)
        {
            yield return $"Only {Learned} is learned, and its held-out files set the limit.";
        }

        var left = _site.Files.Where(file => !Tests.Append(Learned).Any(folder => IsIn(file.Path, folder))).ToList();
        if (left.Count > 0)
        {
            yield return $"Files beside the folders for learning and testing are left out: {left.Count}, such as {left[0].Path}";
        }

        var folder = Learned;
        while (SubfoldersOf(folder) is [var only])
        {
            folder = Path.Join(folder, only);
        }

        if (SubfoldersOf(folder) is [_, _, ..] names)
        {
            var good = Path.Join(folder, Array.Find(names, MarkedFiles.NamesGoodParts) ?? "SUBFOLDER");
            yield return $"All subfolders are learned as usual: {ShortList.Of(names)}. "
                + "If some hold defects, learn only the good parts: "
                + $"flame-edge run {ShellWord.Of(good)} --predict input";
        }
    }

    private static bool IsIn(string path, string folder) => path.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private static bool AreSiblings(string? one, string? other) => Path.GetDirectoryName(one) == Path.GetDirectoryName(other);

    // The second form is crack/test beside good/train.
    private bool IsBesideLearned(string test) =>
        AreSiblings(test, Learned) || (Classes is [] && AreSiblings(Path.GetDirectoryName(test), Path.GetDirectoryName(Learned)));

    private string[] StepsTo(string path) => Path.GetRelativePath(_site.Name, path).Split(Path.DirectorySeparatorChar);

    private string[] FoldersNamed(Predicate<string> isWanted) =>
        [
            .. _site
                .Files.Select(file => StepsTo(file.Path))
                .Select(steps => steps[..(Array.FindIndex(steps, isWanted) + 1)])
                .Where(static steps => steps.Length > 0)
                .Select(steps => Path.Join(_site.Name, Path.Join(steps)))
                .Distinct(StringComparer.Ordinal),
        ];

    private string[] SubfoldersOf(string folder) =>
        [
            .. _site
                .Files.Where(file => IsIn(file.Path, folder))
                .Select(file => file.Path[(folder.Length + 1)..].Split(Path.DirectorySeparatorChar))
                .Where(static steps => steps.Length > 1)
                .Select(static steps => steps[0])
                .Distinct(StringComparer.Ordinal),
        ];
}
