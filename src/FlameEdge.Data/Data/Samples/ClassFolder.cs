using System.IO.Hashing;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Data.Samples;

/// <summary>The pictures or recordings below folders, sorted by name. A file's class is the name of its topmost subfolder.</summary>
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
    private readonly List<string> _others = [];
    private readonly XxHash128 _stamp = new();
    private int _entries;

    private ClassFolder(DataFolder folder, string format, string name)
    {
        _folder = folder;
        _format = format;
        Name = name;
    }

    /// <summary>The first path, for messages.</summary>
    public string Name { get; }

    /// <summary>The files of the format.</summary>
    public IReadOnlyList<ClassFile> Files => _files;

    /// <summary>A cache key that changes with any file.</summary>
    public string Stamp => $"{_folder.IsEverywhere} {Convert.ToHexString(_stamp.GetCurrentHash())}";

    /// <summary>What the files are called in messages.</summary>
    public string Noun => _format == SampleFormats.Sound ? "WAV files" : "PNG or JPEG files";

    /// <summary>Lists the files of a source, whose paths are folders or single files.</summary>
    /// <exception cref="DatasetException">A path is missing or may not be read, or it has too many entries.</exception>
    public static ClassFolder Of(DataFolder folder, IReadOnlyList<string> paths, string format)
    {
        var listed = new ClassFolder(folder, format, paths[0]);
        foreach (var path in paths)
        {
            SourceFile.Guarded(path, () => listed.AddTop(path));
        }

        return listed;
    }

    /// <summary>Returns the files to read, and notes the others as left out.</summary>
    /// <param name="needsClasses">True if a file without a class is of no use.</param>
    /// <exception cref="DatasetException">No such file is left.</exception>
    public IReadOnlyList<ClassFile> Usable(bool needsClasses, LeftFiles left)
    {
        _others.ForEach(path => left.Add(path, $"only {Noun:shown} are read"));
        if (_files.Count == 0)
        {
            throw SourceFile.Fault(Name, $"it has no {Noun:shown}; check the path and 'format', or convert the files");
        }

        if (!needsClasses)
        {
            return _files;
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
        use != SampleUse.Unlabelled
        && files.Select(static file => file.Class).OfType<string>().ToList() is var names
        && names.Count == files.Count
            ? SampleLabels.Named(names)
            : SampleLabels.None(files.Count);

    private int AddTop(string path)
    {
        if (Directory.Exists(path))
        {
            Add(path, className: null, depth: 0);
            return _entries;
        }

        _stamp.Append(Encoding.UTF8.GetBytes(SourceFile.Stamp(_folder, path)));
        _files.Add(new(path, Class: null));
        return _entries;
    }

    private void Add(string folder, string? className, int depth)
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

        foreach (var entry in entries.Where(IsVisible).OrderBy(static entry => entry.Name, StringComparer.Ordinal))
        {
            ReadingBudget.Current.ThrowIfStopped();
            var path = Path.Join(folder, entry.Name);
            if (entry is not FileInfo file)
            {
                Add(path, className ?? ClassOf(path), depth + 1);
                continue;
            }

            // A link's own length and time stay the same when its file changes.
            var real = file.LinkTarget is null ? file : file.ResolveLinkTarget(returnFinalTarget: true) as FileInfo;
            var state = real is { Exists: true } ? $"{real.Length}|{real.LastWriteTimeUtc.Ticks}" : string.Empty;
            _stamp.Append(Encoding.UTF8.GetBytes($"{file.FullName}|{path}|{state}\n"));

            // A pipe has no length, and opening it would block.
            if (SampleFormats.OfFile(path) == _format)
            {
                _files.Add(new(path, className) { IsEmpty = real is { Exists: true, Length: 0 } });
            }
            else
            {
                _others.Add(path);
            }
        }
    }

    private static bool IsVisible(FileSystemInfo entry) =>
        !entry.Name.StartsWith('.') && !s_litter.Contains(entry.Name, StringComparer.OrdinalIgnoreCase);

    private static string ClassOf(string folder) =>
        ComposedText.Of(Path.GetFileName(folder).Trim()) is { Length: > 0 and <= DescriptionText.MaxNameLength } name
            ? name
            : throw SourceFile.Fault(folder, $"the name of a class has 1 to {DescriptionText.MaxNameLength} characters; rename the folder");
}

/// <summary>A picture or a recording.</summary>
/// <param name="Class">The name of its subfolder; null if it is in none.</param>
internal sealed record ClassFile(string Path, string? Class)
{
    /// <summary>True for a file without any byte.</summary>
    public bool IsEmpty { get; init; }
}
