using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Running;

/// <summary>Saves a job beside the results. It never replaces a job that a person wrote or edited.</summary>
internal static class SavedJob
{
    private const string Mark = "# 'flame-edge run --label' replaces this file only while it is unchanged. Checksum: ";
    private const int ChecksumDigits = 8;
    private const int MaxFiles = 1000;

    /// <summary>Writes <c>job.yaml</c>, or <c>job-2.yaml</c> and so on if that name is taken, and returns the path.</summary>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public static string Write(string folder, string text, TextWriter notes)
    {
        for (var number = 1; number <= MaxFiles; number++)
        {
            var path = PathOf(folder, number);
            if (!Path.Exists(path) || IsUnchanged(path))
            {
                DurableFile.Write(Path.GetFullPath(path), new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(WithChecksum(text))));
                return path;
            }

            notes.WriteLine($"{path} was written or changed by hand. It stays as it is, and this run does not use it.");
        }

        throw new StateException($"{folder} contains {MaxFiles} jobs already; choose another folder with --out");
    }

    /// <summary>The text of the job that was saved last; null if the folder has none.</summary>
    public static string? Read(string folder)
    {
        var paths = Enumerable.Range(1, MaxFiles).Select(number => PathOf(folder, number)).TakeWhile(Path.Exists).ToList();
        return (paths.Find(IsUnchanged) ?? paths.FindLast(IsReadable)) is { } path ? File.ReadAllText(path) : null;
    }

    private static string PathOf(string folder, int number) => Path.Combine(folder, number == 1 ? "job.yaml" : $"job-{number}.yaml");

    private static bool IsReadable(string path) => File.Exists(path) && new FileInfo(path).Length <= Cli.Reading.YamlSpecReader.MaxLength;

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
