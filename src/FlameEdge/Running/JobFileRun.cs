using FlameEdge.Agent.Reading;
using FlameEdge.Files;
using FlameEdge.JobFile;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Running;

/// <summary>Reads the job file of a run. A resumed run keeps the settings that it began with, unless the file has changed since.</summary>
/// <param name="read">Reads the file with settings and an encoding.</param>
/// <param name="folderOf">The folder of a job's results; null if it is temporary.</param>
/// <param name="log">Gets a line with the settings that are kept.</param>
internal sealed class JobFileRun(Func<IReadOnlyList<string>, string?, JobReading> read, Func<JobPlan, string?> folderOf, Action<string> log)
{
    /// <summary>Reads the job, and makes what its run stores.</summary>
    /// <param name="settings">The settings of this start, each <c>name=value</c>.</param>
    /// <returns>A reading without a plan if the job is not valid.</returns>
    /// <exception cref="Diagnostics.StateException">The folder cannot be written, or another process uses it.</exception>
    public async Task<(JobReading Reading, StoredJob? Job)> ReadAsync(
        IReadOnlyList<string> settings,
        string? encoding,
        bool isResume,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        var reading = read(settings, encoding);
        if (reading.Plan is null || folderOf(reading.Plan) is not { } folder)
        {
            return (reading, null);
        }

        var stored = isResume ? (await RunFolder.ReadAsync(folder, plan: null, logger, cancellationToken))?.Job : null;
        if (stored is not null && stored.FileHash == reading.Hash)
        {
            string[] kept = [.. stored.Settings.Where(old => !settings.Any(given => Replaces(given, old)))];
            if (kept.Length > 0)
            {
                log($"The run keeps the settings that it began with: {string.Join(", ", kept)}");
            }

            var isChanged = kept.Length > 0 || stored.Encoding is not null;
            settings = [.. kept, .. settings];
            encoding = FileEncodings.Merge(stored.Encoding, encoding);
            reading = isChanged ? read(settings, encoding) : reading;
        }

        var isBeside = Path.GetDirectoryName(reading.File) == Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder));
        var text = reading.Text is { } tree ? SpecYaml.Of(ResolvedJob.Of(tree, keepsRelativePaths: isBeside)) : null;
        return (
            reading,
            new(text)
            {
                FileHash = reading.Hash,
                Settings = settings,
                Encoding = encoding,
                Doubts = stored?.Doubts ?? [],
                IsComplete = text is not null,
                File = reading.File,
            }
        );
    }

    private static bool Replaces(string given, string old) =>
        $"{old.Split('=')[0]}.".StartsWith($"{given.Split('=')[0]}.", StringComparison.Ordinal);
}
