namespace FlameEdge.Data.Samples;

/// <summary>Finds the level of folders that names the classes. Folders such as <c>train</c> and <c>test</c> name none.</summary>
internal static class FolderLevels
{
    /// <summary>The file that marks a folder of maps, which show where pictures are unusual.</summary>
    public const string MapsFile = "flame-edge-maps.txt";

    private const string Results = "out";
    private static readonly string[] s_learned = ["train", "training"];
    private static readonly string[] s_scored = ["test", "testing", "val", "valid", "validation"];

    /// <summary>True for a class that only a run of version 47035ed8 has, which took such folders for classes.</summary>
    public static bool IsFormerClass(string name) => IsSplit(name) || name == Results;

    /// <summary>True for the folder of a run's results, and for one of maps. Their pictures are no samples.</summary>
    public static bool HasResults(string folder, IEnumerable<FileSystemInfo> entries)
    {
        var isInResults = Path.GetFileName(Path.GetDirectoryName(folder)) == Results;
        return entries.Any(entry => entry.Name is "events.jsonl" or MapsFile || (isInResults && entry.Name is "job.yaml" or "result.json"));
    }

    /// <summary>The level of the folders for learning and for scoring, from 0; null if there are none.</summary>
    public static int? SplitOf(IReadOnlyList<ClassFile> files)
    {
        var inFolders = files.Where(static file => file.Class is not null).ToList();
        var tops = inFolders.Select(static file => file.Class).Distinct(StringComparer.Ordinal).ToList();
        var deep = inFolders
            .Where(static file => file.Below is not null)
            .Select(static file => file.Class)
            .ToHashSet(StringComparer.Ordinal);
        return (deep.Count > 0 && tops.TrueForAll(IsSplit)) || (deep.Any(IsLearned) && deep.Any(IsScored)) ? 0
            : inFolders.Count > 0 && inFolders.TrueForAll(static file => IsSplit(file.Below)) ? 1
            : null;
    }

    /// <summary>Gives a file the class of the other level. Beside the folders for learning and scoring, it has none.</summary>
    public static ClassFile Split(ClassFile file, int? level) =>
        level switch
        {
            0 => file with
            {
                Class = IsSplit(file.Class) ? file.Below : null,
                Below = null,
                IsForScoring = IsScored(file.Class),
                IsBeside = !IsSplit(file.Class),
            },
            1 => file with { Below = null, IsForScoring = IsScored(file.Below) },
            _ => file,
        };

    /// <summary>True if several classes have the same subfolders, and no files beside them.</summary>
    public static bool Repeat(IReadOnlyList<ClassFile> files)
    {
        var below = files
            .GroupBy(static file => file.Class, static file => file.Below, StringComparer.Ordinal)
            .Select(static names => names.ToHashSet(StringComparer.Ordinal))
            .ToList();
        return below is [{ Count: > 1 } first, _, ..] && !first.Contains(null) && below.TrueForAll(first.SetEquals);
    }

    /// <summary>True for a name such as <c>train</c>.</summary>
    public static bool IsLearned(string? name) => s_learned.Contains(name, StringComparer.OrdinalIgnoreCase);

    /// <summary>True for a name such as <c>test</c>.</summary>
    public static bool IsScored(string? name) => s_scored.Contains(name, StringComparer.OrdinalIgnoreCase);

    private static bool IsSplit(string? name) => IsLearned(name) || IsScored(name);
}
