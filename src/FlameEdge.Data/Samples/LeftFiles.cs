using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Data.Samples;

/// <summary>Collects the files of a folder that are left out. It names the first few, and counts the others.</summary>
internal sealed class LeftFiles(string folder)
{
    private const int MaxNamed = 10;
    private readonly List<DataText> _damaged = [];
    private readonly List<DataText> _others = [];

    /// <summary>One line for each named file, damaged ones first, and one for all others.</summary>
    public IReadOnlyList<DataText> Warnings
    {
        get
        {
            List<DataText> all = [.. _damaged, .. _others];
            return all.Count <= MaxNamed ? all : [.. all[..MaxNamed], $"{Top:shown}: {all.Count - MaxNamed} more files are left out."];
        }
    }

    /// <summary>The folder's own name.</summary>
    public string Top => Path.GetFileName(Path.TrimEndingDirectorySeparator(folder));

    /// <summary>Notes a file that the source does not need.</summary>
    public void Add(string path, DataText why) => _others.Add(LineOf(path, why));

    /// <summary>Notes something about many files. It comes before the files that the source does not need.</summary>
    public void Note(DataText line) => _others.Insert(0, line);

    /// <summary>Reads a file, or notes it as damaged and returns null.</summary>
    /// <param name="read">It throws <see cref="InvalidDataException"/> for a damaged file.</param>
    /// <exception cref="DatasetException">The file is beyond a limit, or may not be read.</exception>
    public T? Read<T>(DataFolder within, ClassFile file, Func<FileStream, T> read)
        where T : class
    {
        ReadingBudget.Current.ThrowIfStopped();
        try
        {
            using var stream = file.IsEmpty ? throw new InvalidDataException("it is empty") : within.Open(file.Path);
            return read(stream);
        }
        catch (RefusedFileException error)
        {
            throw SourceFile.Fault(file.Path, $"{error.Message:shown}", error);
        }
        catch (OutOfMemoryException error)
        {
            throw ReadingBudget.Current.TooLarge(file.Path, error);
        }
        catch (Exception error) when (error is InvalidDataException or IOException or UnauthorizedAccessException)
        {
            _damaged.Add(LineOf(file.Path, $"it cannot be read ({error.Message.ReplaceLineEndings(" ").TrimEnd('.')})"));
            return null;
        }
    }

    /// <summary>The error of a source that has no sample left.</summary>
    public DatasetException NothingLeft() => SourceFile.Fault(folder, $"no file can be used. {Warnings[0]} Replace the files");

    // The name of a file may tell who or what it shows, so other machines get only the folder.
    private DataText LineOf(string path, DataText why) =>
        path == folder
            ? $"{Top:shown} is left out: {why}."
            : (DataText)$"{Top:shown}/{Path.GetRelativePath(folder, path)} is left out: {why}.";
}
