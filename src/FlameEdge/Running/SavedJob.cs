using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;

namespace FlameEdge.Running;

/// <summary>Saves a job beside the results. It never replaces a job that a person wrote or edited.</summary>
internal sealed class SavedJob
{
    private const string Mark = "# 'flame-edge run --label' replaces this file only while it is unchanged. Checksum: ";
    private const int ChecksumDigits = 8;
    private const int MaxFiles = 1000;

    // A command that is given their folder would read job.yaml in place of these.
    private static readonly string[] s_otherJobs = ["job.yml", "job.json"];

    private readonly string? _text;
    private readonly List<string> _former = [];

    /// <summary>Chooses the file for the job of a run that has claimed its folder.</summary>
    /// <param name="notes">Gets a line for each edited job that a planned run does not use.</param>
    /// <exception cref="StateException">All names are taken.</exception>
    public SavedJob(RunRequest request, TextWriter notes)
    {
        var job = request.Job;
        if (request.IsResume && job is not { IsComplete: true })
        {
            return;
        }

        var paths = PathsIn(request.Out).ToList();
        _former = paths.FindAll(path => Path.GetFullPath(path) != job?.File && IsUnchanged(path));
        var isSaved = job is { Settings: [], Encoding: null } && paths.Exists(path => Path.GetFullPath(path) == job.File);
        if (job is { IsComplete: true } && !isSaved)
        {
            _text = job.Text;
            FilePath = FreePathIn(request.Out, job.File is null ? notes : TextWriter.Null);
        }
    }

    /// <summary><c>job.yaml</c>, or <c>job-2.yaml</c> and so on if that name is taken; null if no job is saved.</summary>
    public string? FilePath { get; }

    /// <summary>The path of the job that was saved last, or else of the last one that a person has edited; null without any.</summary>
    public static string? LatestIn(string folder)
    {
        var paths = PathsIn(folder).ToList();
        return paths.Where(IsUnchanged).MaxBy(File.GetLastWriteTimeUtc) ?? paths.FindLast(IsReadable);
    }

    /// <summary>Writes the job, and deletes those that earlier runs have saved in its folder.</summary>
    /// <exception cref="StateException">The folder cannot be written.</exception>
    public void Write()
    {
        if (FilePath is not null && _text is not null)
        {
            DurableFile.Write(Path.GetFullPath(FilePath), new ReadOnlySequence<byte>(Encoding.UTF8.GetBytes(WithChecksum(_text))));
        }

        foreach (var path in _former.Where(path => path != FilePath).Select(Path.GetFullPath))
        {
            DurableFile.Change(path, () => BusyFile.Delete(path));
        }
    }

    private string FreePathIn(string folder, TextWriter notes)
    {
        var hasOtherJob = Array.Exists(s_otherJobs, name => File.Exists(Path.Combine(folder, name)));
        for (var number = hasOtherJob ? 2 : 1; number <= MaxFiles; number++)
        {
            var path = PathOf(folder, number);
            if (!Path.Exists(path) || _former.Contains(path))
            {
                return path;
            }

            notes.WriteLine($"{path} was written or changed by hand. It stays as it is, and this run does not use it.");
        }

        throw new StateException($"{folder} contains {MaxFiles} jobs already; choose another folder with --out");
    }

    // The first name may be free although the second is taken.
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
