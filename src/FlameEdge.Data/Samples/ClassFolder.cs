using System.IO.Hashing;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data.Samples;

/// <summary>The pictures or recordings below folders, sorted by name. <see cref="FolderLevels"/> finds their classes.</summary>
internal sealed class ClassFolder
{
    /// <summary>The most files and folders that are listed.</summary>
    public const int MaxEntries = 2_000_000;

    // A link that leads to its own folder ends here.
    private const int MaxDepth = 8;

    // Operating systems and network disks leave these beside people's files.
    private static readonly string[] s_litter = ["Thumbs.db", "desktop.ini", "__MACOSX", "@eaDir", "$RECYCLE.BIN"];

    private readonly DataFolder _folder;
    private readonly string _format;
    private readonly List<ClassFile> _files = [];
    private readonly List<ClassFile> _others = [];
    private readonly bool _hasFormerFolders;
    private readonly XxHash128 _stamp = new();
    private int _entries;

    private ClassFolder(DataFolder folder, string format, string name, bool hasFormerFolders)
    {
        _folder = folder;
        _hasFormerFolders = hasFormerFolders;
        _format = format;
        Name = name;
    }

    /// <summary>The first path, for messages.</summary>
    public string Name { get; }

    /// <summary>The files of the format.</summary>
    public IReadOnlyList<ClassFile> Files => _files;

    /// <summary>A cache key that changes with any file.</summary>
    public string Stamp => $"{_folder.IsEverywhere} {_hasFormerFolders} {Convert.ToHexString(_stamp.GetCurrentHash())}";

    /// <summary>What the files are called in messages.</summary>
    public string Noun => _format == SampleFormats.Sound ? "WAV files" : "PNG, JPEG, BMP or TIFF files";

    /// <summary>Lists the files of a source, whose paths are folders or single files.</summary>
    /// <param name="hasFormerFolders">True to take each top folder for a class.</param>
    /// <exception cref="DatasetException">A path is missing or may not be read, or it has too many entries.</exception>
    public static ClassFolder Of(DataFolder folder, IReadOnlyList<string> paths, string format, bool hasFormerFolders = false)
    {
        var listed = new ClassFolder(folder, format, paths[0], hasFormerFolders);
        foreach (var path in paths)
        {
            SourceFile.Guarded(path, () => listed.AddTop(path));
        }

        return listed;
    }

    /// <summary>Returns the files to read, and notes the others as left out.</summary>
    /// <exception cref="DatasetException">No such file is left.</exception>
    public IReadOnlyList<ClassFile> Usable(SampleUse use, LeftFiles left)
    {
        _others.ForEach(file => left.Add(file.Path, $"{RemedyOf(file) ?? $"only {Noun} are read":shown}"));
        if (_files.Count == 0)
        {
            var remedy = _others.Select(RemedyOf).OfType<string>().FirstOrDefault() ?? "check the path and 'format', or convert the files";
            throw SourceFile.Fault(Name, $"it has no {Noun:shown}; {remedy:shown}");
        }

        if (use != SampleUse.Labelled)
        {
            return use == SampleUse.Usual ? UsualFiles(left) : _files;
        }

        var classes = _files.FindAll(static file => file.Class is not null);
        if (classes.Count == 0)
        {
            throw SourceFile.Fault(Name, $"its {Noun:shown} have no class; name a folder that has a subfolder for each class");
        }

        _files
            .FindAll(static file => file.Class is null)
            .ForEach(file => left.Add(file.Path, DataText.Of("it is in no subfolder of a class")));
        return classes;
    }

    /// <summary>The classes of the files, if all have one.</summary>
    public static SampleLabels LabelsOf(IReadOnlyList<ClassFile> files, SampleUse use) =>
        use is SampleUse.Labelled or SampleUse.Predicted
        && files.Select(static file => file.Class).OfType<string>().ToList() is var names
        && names.Count == files.Count
            ? SampleLabels.Named(names)
            : SampleLabels.None(files.Count);

    /// <summary>What the folders show, if only these files could be read.</summary>
    public DataConcerns ConcernsOf(IEnumerable<ClassFile> read)
    {
        var lost = _files
            .Concat(_others.Where(file => RemedyOf(file) is not null))
            .Select(static file => file.Class)
            .OfType<string>()
            .CountBy(static name => name, StringComparer.Ordinal)
            .ExceptBy(read.Select(static file => file.Class), static one => one.Key, StringComparer.Ordinal)
            .Take(DescriptionText.MaxItems)
            .ToList();
        return new()
        {
            LostClasses = lost.Count > 0 ? [.. lost.Select(static one => one.Key)] : null,
            LostFiles = [.. lost.Select(static one => one.Value)],
            RepeatsFolders = FolderLevels.Repeat(_files),
        };
    }

    // A class that only the test folder has is a defect, and the files beside that folder are often the masks of defects.
    private List<ClassFile> UsualFiles(LeftFiles left)
    {
        var learned = _files
            .Where(static file => file is { IsForScoring: false, IsBeside: false })
            .Select(static file => file.Class)
            .ToHashSet(StringComparer.Ordinal);
        var usual = _files.FindAll(file => !file.IsBeside && learned.Contains(file.Class));
        if (usual.Count == 0 || usual.Count == _files.Count)
        {
            return _files;
        }

        left.Note($"{left.Top:shown}: {_files.Count - usual.Count} files are in no class of the folder for training, and are left out.");
        return usual;
    }

    private string? RemedyOf(ClassFile file) =>
        SampleFormats.OfUnread(file.Path) is var (format, remedy) && format == _format ? remedy : null;

    private int AddTop(string path)
    {
        if (Directory.Exists(path))
        {
            var (files, others) = (_files.Count, _others.Count);
            Add(path, new(path, Class: null), depth: 0);
            var level = _hasFormerFolders ? null : FolderLevels.SplitOf(_files[files..]);
            Split(_files, files, level);
            Split(_others, others, level);
            return _entries;
        }

        _stamp.Append(Encoding.UTF8.GetBytes(SourceFile.Stamp(_folder, path)));
        _files.Add(new(path, Class: null));
        return _entries;
    }

    private static void Split(List<ClassFile> files, int first, int? level)
    {
        for (var at = first; at < files.Count; at++)
        {
            files[at] = FolderLevels.Split(files[at], level);
        }
    }

    private void Add(string folder, ClassFile place, int depth)
    {
        var entries = _folder.List(folder).Take(MaxEntries + 1 - _entries).ToList();
        _entries += entries.Count;
        if (_entries > MaxEntries || depth > MaxDepth)
        {
            throw SourceFile.Fault(
                Name,
                $"it has more than {MaxEntries} entries, or more than {MaxDepth} levels of folders; name a smaller folder"
            );
        }

        if (depth > 0 && !_hasFormerFolders && FolderLevels.HasResults(folder, entries))
        {
            return;
        }

        foreach (var entry in entries.Where(IsVisible).OrderBy(static entry => entry.Name, StringComparer.Ordinal))
        {
            ReadingBudget.Current.ThrowIfStopped();
            var path = Path.Join(folder, entry.Name);
            if (entry is not FileInfo file)
            {
                var inner = depth switch
                {
                    0 => place with { Class = ClassOf(path) },
                    1 => place with { Below = NameOf(path) },
                    _ => place,
                };
                Add(path, inner, depth + 1);
                continue;
            }

            // A link's own length and time stay the same when its file changes.
            var real = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo;
            var state = real is { Exists: true } ? $"{real.Length}|{real.LastWriteTimeUtc.Ticks}" : string.Empty;
            _stamp.Append(Encoding.UTF8.GetBytes($"{file.FullName}|{path}|{state}\n"));

            // A pipe has no length, and opening it would block.
            if (SampleFormats.OfFile(path) == _format)
            {
                _files.Add(place with { Path = path, IsEmpty = real is { Exists: true, Length: 0 } });
            }
            else
            {
                _others.Add(place with { Path = path });
            }
        }
    }

    private static bool IsVisible(FileSystemInfo entry) =>
        !entry.Name.StartsWith('.') && !s_litter.Contains(entry.Name, StringComparer.OrdinalIgnoreCase);

    private static string NameOf(string folder) =>
        string.Concat(ComposedText.Of(Path.GetFileName(folder).Trim()).Take(DescriptionText.MaxNameLength));

    private static string ClassOf(string folder) =>
        ComposedText.Of(Path.GetFileName(folder).Trim()) is { Length: > 0 and <= DescriptionText.MaxNameLength } name
            ? name
            : throw SourceFile.Fault(folder, $"the name of a class has 1 to {DescriptionText.MaxNameLength} characters; rename the folder");
}

/// <summary>A picture or a recording.</summary>
/// <param name="Class">The name of its subfolder; null if it is in none.</param>
internal sealed record ClassFile(string Path, string? Class)
{
    /// <summary>The name of its folder below that of its class; null if it is in none.</summary>
    public string? Below { get; init; }

    /// <summary>True in a folder such as <c>test</c>.</summary>
    public bool IsForScoring { get; init; }

    /// <summary>True beside folders such as <c>train</c> and <c>test</c>.</summary>
    public bool IsBeside { get; init; }

    /// <summary>True for a file without any byte.</summary>
    public bool IsEmpty { get; init; }
}
