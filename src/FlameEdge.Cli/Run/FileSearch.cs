using System.IO.Enumeration;
using System.Text.RegularExpressions;
using FlameEdge.Cli.TableFiles;
using FlameEdge.Diagnostics;
using FlameEdge.Files;

namespace FlameEdge.Cli.Run;

/// <summary>Finds the data files that the words of a command line name: files, folders, and patterns that no shell has expanded.</summary>
internal static partial class FileSearch
{
    // The search for a job's keys reads only this many characters at the start of a file.
    private const int JobStartChars = 1 << 16;

    private static readonly string[] s_data = [".csv", ".tsv", ".txt"];
    private static readonly string[] s_jobs = [".yaml", ".yml", ".json"];
    private static readonly string[] s_results = [".jsonl", ".md", ".png", ".onnx", ".parameters"];
    private static readonly string[] s_jobNames = ["job.yaml", "job.yml", "job.json", "schema.json"];

    /// <summary>True if the path leads to data files and to no job. A job file may have any name, such as <c>job.txt</c>.</summary>
    public static bool NamesData(string path)
    {
        try
        {
            return File.Exists(path) ? TableFormats.HasExtension(path) || (IsText(path) && !HoldsJob(path))
                : Directory.Exists(path) ? !IsJobFolder(path) && DataIn(path).Any()
                : Matches(path).Any(match => Directory.Exists(match) || IsData(match));
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The reader of jobs reports what is wrong with the path.
            return false;
        }
    }

    /// <summary>
    /// Returns the full paths. They are sorted, so that the model does not depend on the order in which a shell lists files.
    /// </summary>
    /// <exception cref="FlameEdgeException">A word matches no file or folder, or there is no data file.</exception>
    public static IReadOnlyList<string> Find(IReadOnlyList<string> words, TextWriter notes)
    {
        var paths = Expand(words);
        string[] others = [.. paths.Where(path => Directory.Exists(path) ? !DataIn(path).Any() : Has(path, [.. s_jobs, .. s_results]))];
        string[] files = [.. paths.Except(others).SelectMany(path => Directory.Exists(path) ? DataIn(path) : [path])];
        if (files.Length == 0)
        {
            throw NoData(paths[0]);
        }

        foreach (var other in others)
        {
            notes.WriteLine($"left out {other}: it {(Directory.Exists(other) ? "contains" : "is")} no CSV file");
        }

        foreach (var other in paths.Where(Directory.Exists).SelectMany(TablesIn).Except(files))
        {
            notes.WriteLine($"left out {other}: its folder has CSV files; to use it too, name it");
        }

        return [.. files.Select(Path.GetFullPath).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal)];
    }

    /// <summary>The files and folders that the words name, with patterns expanded.</summary>
    /// <inheritdoc cref="Find" path="/exception"/>
    public static string[] Expand(IReadOnlyList<string> words) => [.. words.SelectMany(word => Expand(word, isFirst: word == words[0]))];

    /// <summary>Replaces each pattern by the paths that match it. Other words stay, also if they name no file.</summary>
    /// <exception cref="DatasetException">A pattern matches nothing.</exception>
    public static string[] ExpandPatterns(IEnumerable<string> words) =>
        [.. words.SelectMany(static word => IsPattern(word) ? Expand(word, isFirst: true) : [word])];

    /// <summary>The first path that a word names, unless it is the folder of a job; null if there is none.</summary>
    public static string? FirstOf(string word) => Matches(word).FirstOrDefault() is { } path && !IsJobFolder(path) ? path : null;

    private static bool IsJobFolder(string path) => s_jobNames.Any(name => Path.Exists(Path.Combine(path, name)));

    private static FlameEdgeException NoData(string path) =>
        Has(path, s_jobs) || s_jobNames.Any(name => File.Exists(Path.Combine(path, name)))
            ? new TopologyException($"{path} is a job, which names its label itself. Leave out --label, or give CSV files in its place")
            : new DatasetException(
                Directory.Exists(path)
                    ? $"{path}: this folder contains no {string.Join(", ", s_data.Concat(TableFormats.Extensions))} or .csv.gz file. "
                        + $"Name the files, or a pattern such as {Path.Combine(path, "*", "*.csv")}"
                    : $"{path}: this is not a CSV file. Name the files with your rows"
            );

    private static string[] Expand(string word, bool isFirst)
    {
        if (Path.Exists(word))
        {
            return [word];
        }

        if (IsPattern(word))
        {
            return Matches(word).ToArray() is { Length: > 0 } matches
                ? matches
                : throw new DatasetException($"{word}: no file matches this pattern; check the folder and the names");
        }

        var advice =
            isFirst || Path.HasExtension(word)
                ? "check the path"
                : "if it is part of a column's name, put that name in quotes; each column needs its own --ignore";
        throw new DatasetException($"{word}: the file does not exist; {advice}");
    }

    // Matching ignores case, as on Windows, whose shells leave patterns to the program.
    private static IEnumerable<string> Matches(string pattern)
    {
        if (!IsPattern(pattern))
        {
            return Path.Exists(pattern) || pattern.Length == 0 ? [pattern] : [];
        }

        var name = Path.GetFileName(Path.TrimEndingDirectorySeparator(pattern));
        return Matches(Path.GetDirectoryName(Path.TrimEndingDirectorySeparator(pattern)) ?? string.Empty)
            .Where(folder => folder.Length == 0 || Directory.Exists(folder))
            .SelectMany(EntriesOf)
            .Where(path => FileSystemName.MatchesSimpleExpression(name, Path.GetFileName(path), ignoreCase: true));
    }

    // Workbooks and archives beside CSV files are often the source of these, and would count twice.
    private static IEnumerable<string> DataIn(string folder) =>
        TablesIn(folder)
            .Any(static path => IsText(path) && !Path.GetFileName(path).StartsWith("readme", StringComparison.OrdinalIgnoreCase))
            ? TablesIn(folder).Where(IsText)
            : TablesIn(folder);

    private static IEnumerable<string> TablesIn(string folder) => EntriesOf(folder).Where(path => IsData(path) && File.Exists(path));

    // Hidden files and the lock files of office programs are left out.
    private static IEnumerable<string> EntriesOf(string folder) =>
        Directory
            .EnumerateFileSystemEntries(folder.Length == 0 ? "." : folder)
            .Select(path => Path.GetFileName(path))
            .Where(name => name is not (['.', ..] or ['~', '$', ..]))
            .Order(StringComparer.Ordinal)
            .Select(name => Path.Combine(folder, name));

    private static bool IsPattern(string word) => word.AsSpan().ContainsAny('*', '?');

    private static bool IsData(string path) => IsText(path) || TableFormats.HasExtension(path);

    private static bool IsText(string path) => Has(Has(path, [".gz"]) ? Path.GetFileNameWithoutExtension(path) : path, s_data);

    private static bool Has(string path, string[] extensions) =>
        extensions.Contains(Path.GetExtension(path), StringComparer.OrdinalIgnoreCase);

    private static bool HoldsJob(string path)
    {
        using var reader = new StreamReader(DataFolder.Everywhere.Open(path));
        var start = new char[JobStartChars];
        return JobKey().IsMatch(start.AsSpan(0, reader.ReadBlock(start)));
    }

    [GeneratedRegex("""\b(job|topology)["']?[ \t]*:""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex JobKey();
}
