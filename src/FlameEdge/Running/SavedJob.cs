using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Running;

/// <summary>Saves a job beside the results. It never replaces a job that a person wrote or edited.</summary>
internal static class SavedJob
{
    private const string Mark = "# 'flame-edge run --label' replaces this file only while it is unchanged. Checksum: ";
    private const int ChecksumDigits = 8;
    private const int MaxFiles = 1000;

    /// <summary>Saves the job of a run that has claimed its folder, and deletes the jobs that earlier runs have saved there.</summary>
    /// <param name="notes">Gets a line for each edited job that a planned run does not use.</param>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public static void Save(RunRequest request, TextWriter notes)
    {
        var job = request.Job;
        if (request.IsResume && job is not { IsComplete: true })
        {
            return;
        }

        var paths = PathsIn(request.Out).ToList();
        var own = paths.FindAll(path => Path.GetFullPath(path) != job?.File && IsUnchanged(path));
        var isSaved = job is { Settings: [], Encoding: null } && paths.Exists(path => Path.GetFullPath(path) == job.File);
        var saved =
            job is { IsComplete: true, Text: { } text } && !isSaved
                ? Write(request.Out, text, own, job.File is null ? notes : TextWriter.Null)
                : null;
        foreach (var path in own.Where(path => path != saved).Select(Path.GetFullPath))
        {
            DurableFile.Change(path, () => BusyFile.Delete(path));
        }

        if (saved is not null)
        {
            request.JobSaved?.Invoke(saved);
        }
    }

    /// <summary>The text of the job that was saved last; null if the folder has none.</summary>
    public static string? Read(string folder)
    {
        var paths = PathsIn(folder).ToList();
        return (paths.Find(IsUnchanged) ?? paths.FindLast(IsReadable)) is { } path ? File.ReadAllText(path) : null;
    }

    // Writes job.yaml, or job-2.yaml and so on if that name is taken.
    private static string Write(string folder, string text, List<string> replaceable, TextWriter notes)
    {
        for (var number = 1; number <= MaxFiles; number++)
        {
            var path = PathOf(folder, number);
            if (!Path.Exists(path) || replaceable.Contains(path))
            {
                DurableFile.Write(Path.GetFullPath(path), new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(WithChecksum(text))));
                return path;
            }

            notes.WriteLine($"{path} was written or changed by hand. It stays as it is, and this run does not use it.");
        }

        throw new StateException($"{folder} contains {MaxFiles} jobs already; choose another folder with --out");
    }

    // A run of job-2.yaml deletes job.yaml, so the first name may be free.
    private static IEnumerable<string> PathsIn(string folder) =>
        Enumerable
            .Range(1, MaxFiles)
            .Select(number => PathOf(folder, number))
            .TakeWhile((path, at) => at == 0 || Path.Exists(path))
            .Where(Path.Exists);

    private static string PathOf(string folder, int number) => Path.Combine(folder, number == 1 ? "job.yaml" : $"job-{number}.yaml");

    private static bool IsReadable(string path) => File.Exists(path) && new FileInfo(path).Length <= JobFile.YamlSpecReader.MaxLength;

    private static bool IsUnchanged(string path)
    {
        if (!IsReadable(path))
        {
            return false;
        }

        var saved = File.ReadAllText(path);
        return saved.LastIndexOf(Mark, StringComparison.Ordinal) is var end and >= 0 && saved == WithChecksum(saved[..end]);
    }

    private static string WithChecksum(string text) =>
        $"{text}{Mark}{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)))[..ChecksumDigits]}\n";
}
