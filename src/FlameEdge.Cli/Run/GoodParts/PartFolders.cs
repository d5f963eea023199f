using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Predicting;

namespace FlameEdge.Cli.Run.GoodParts;

/// <summary>Divides a site's folder for an autoencoder. Only <c>train</c> and its good parts are learned, and set the limit.</summary>
internal sealed class PartFolders
{
    private readonly ClassFolder _site;
    private readonly string _train;

    // The subfolders of the training files, if some of them may hold defects.
    private readonly string[] _mixed;

    /// <param name="learnsAll">True to learn all subfolders as usual, whatever their names are.</param>
    public PartFolders(ClassFolder site, bool learnsAll)
    {
        _site = site;
        _train = FoldersNamed(FolderLevels.IsLearned) is [var only] ? only : site.Name;
        Classes = SubfoldersOf(_train);
        _mixed = learnsAll || Array.TrueForAll(Branches(), IsGood) ? [] : Branches();
        Learned = Array.FindAll(_mixed, IsGood) is [var good] ? good : _train;
        var tests = _train == site.Name ? [] : FoldersNamed(FolderLevels.IsScored).Where(IsBesideTrain);
        Tests = [.. tests, .. Defects];
    }

    /// <summary>The folder to learn from.</summary>
    public string Learned { get; }

    /// <summary>True if only a part of the site's folder is learned.</summary>
    public bool IsDivided => Learned != _site.Name;

    /// <summary>True if the folder of good parts is learned without the folders beside it.</summary>
    public bool HasDefects => Learned != _train;

    /// <summary>The folders to try the model on.</summary>
    public IReadOnlyList<string> Tests { get; }

    /// <summary>The names of the classes that are learned as usual.</summary>
    public IEnumerable<string> Usual =>
        HasDefects ? [Path.GetFileName(Learned)]
        : ClassAbove(Learned) is { } name ? [name]
        : Classes;

    private string[] Classes { get; }

    private IEnumerable<string> Defects => HasDefects ? _mixed.Where(folder => folder != Learned) : [];

    /// <summary>The class of a folder such as <c>good/test</c> or <c>crack</c>; null if its subfolders are the classes.</summary>
    public string? ClassAbove(string folder) =>
        Defects.Contains(folder) && Path.GetFileName(folder) is var own && !FolderLevels.IsScored(own) ? own
        : Classes is [] && StepsTo(folder) is [.., var name, _] && Tests.Any(test => !AreSiblings(test, _train)) ? name
        : null;

    /// <summary>One line for each thing that the user should know before the run.</summary>
    public IEnumerable<string> Decisions()
    {
        if (IsDivided)
        {
            var others = HasDefects ? $" To learn {NamesOf(Defects)} as usual too, add --all-folders." : string.Empty;
            yield return $"Only {Learned} is learned, and its held-out files set the limit.{others}";
        }

        var left = _site.Files.Where(file => !Tests.Append(Learned).Any(folder => IsIn(file.Path, folder))).ToList();
        if (left.Count > 0)
        {
            yield return $"Files beside the folders for learning and testing are left out: {left.Count}, such as {left[0].Path}";
        }

        if (_mixed.Length > 0 && !HasDefects)
        {
            yield return $"All subfolders are learned as usual: {NamesOf(_mixed)}. "
                + "If some hold defects, keep the good parts in one subfolder, and name it 'good'.";
        }
    }

    private static bool IsGood(string folder) => MarkedFiles.NamesGoodParts(Path.GetFileName(folder));

    private static string NamesOf(IEnumerable<string> folders) => ShortList.Of(folders.Select(static folder => Path.GetFileName(folder)));

    private static bool IsIn(string path, string folder) => path.StartsWith(folder + Path.DirectorySeparatorChar, StringComparison.Ordinal);

    private static bool AreSiblings(string? one, string? other) => Path.GetDirectoryName(one) == Path.GetDirectoryName(other);

    // The second form is crack/test beside good/train.
    private bool IsBesideTrain(string test) =>
        AreSiblings(test, _train) || (Classes is [] && AreSiblings(Path.GetDirectoryName(test), Path.GetDirectoryName(_train)));

    // The folders of the first level below the training folder that has several.
    private string[] Branches()
    {
        var folder = _train;
        while (SubfoldersOf(folder) is [var only])
        {
            folder = Path.Join(folder, only);
        }

        return Array.ConvertAll(SubfoldersOf(folder), name => Path.Join(folder, name));
    }

    private string[] StepsTo(string path) => Path.GetRelativePath(_site.Name, path).Split(Path.DirectorySeparatorChar);

    private string[] FoldersNamed(Predicate<string> isWanted) =>
        [
            .. _site
                .Files.Select(file => StepsTo(file.Path))
                .Select(steps => steps[..(Array.FindIndex(steps, isWanted) + 1)])
                .Where(static steps => steps.Length > 0)
                .Select(steps => Path.Join([_site.Name, .. steps]))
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
