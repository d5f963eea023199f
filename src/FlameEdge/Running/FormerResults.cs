using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>The results that a new run finds in its folder. They would be mistaken for its own, so it deletes them.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class FormerResults
{
    // This file exists until they are deleted, so that a run which stops before that deletes them when it is resumed.
    private const string PendingFile = "state/former-results";

    private readonly string _folder;
    private readonly Lazy<HashSet<string>> _inputs;
    private List<string> _files = [];

    private FormerResults(string folder, RunRequest request, JobSpec job)
    {
        _folder = Path.TrimEndingDirectorySeparator(folder);
        _inputs = new(() => [.. InputsOf(request, job).Distinct(StringComparer.Ordinal).Where(Path.Exists).Select(DataFolder.Resolved)]);
    }

    private string Pending => Path.Join(_folder, PendingFile);

    /// <summary>Finds them before the run writes anything. A resumed run finds none, unless it has not yet deleted them.</summary>
    /// <param name="folder">The full path of a folder that this run has opened.</param>
    /// <exception cref="Diagnostics.StateException">The folder cannot be read or written.</exception>
    public static FormerResults In(string folder, RunRequest request, JobSpec job)
    {
        var former = new FormerResults(folder, request, job);
        if (!request.IsResume || File.Exists(former.Pending))
        {
            DurableFile.Change(folder, () => former.Find(writesFirstWeights: job.Model is { Method.RunsUserCode: true, Path: null }));
        }

        return former;
    }

    /// <summary>True if the run reads this file, or the subfolder that holds it.</summary>
    public bool IsInput(string path) =>
        _inputs.Value.Contains(DataFolder.Resolved(path))
        || (Path.GetDirectoryName(path) is { } parent && parent != _folder && _inputs.Value.Contains(DataFolder.Resolved(parent)));

    /// <summary>Deletes them at the first call, with the subfolders that become empty. The run's inputs stay.</summary>
    /// <returns>A warning if a file cannot be deleted; otherwise null.</returns>
    public string? Delete()
    {
        var files = _files;
        _files = [];
        if (files is [])
        {
            return null;
        }

        var fault = files.ConvertAll(TryDelete).Find(static cause => cause is not null);
        DurableFile.TryDelete(Pending);
        return fault is null ? null : $"warning: a result of the former run stays in the folder: {fault.TrimEnd('.')}. Delete it yourself";
    }

    private static IEnumerable<string> InputsOf(RunRequest request, JobSpec job) =>
        job
            .Datasets.Values.Select(static dataset => dataset.Source)
            .OfType<SourceSpec>()
            .SelectMany(static source => source.Paths.Append(source.LabelsPath))
            .Concat([job.Model?.Path, request.Replay, request.Telemetry])
            .OfType<string>();

    private void Find(bool writesFirstWeights)
    {
        _files = ResultFiles.In(_folder);
        if (writesFirstWeights)
        {
            _files.Remove(Path.Join(_folder, RunLoops.StartFile));
        }

        if (_files is [])
        {
            BusyFile.Delete(Pending);
            return;
        }

        File.WriteAllBytes(Pending, []);
    }

    // Returns the cause of a failure.
    private string? TryDelete(string path)
    {
        try
        {
            if (!IsInput(path))
            {
                BusyFile.Delete(path);
            }

            if (Path.GetDirectoryName(path) is { } parent && parent != _folder && !Directory.EnumerateFileSystemEntries(parent).Any())
            {
                Directory.Delete(parent);
            }

            return null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return error is DirectoryNotFoundException ? null : error.Message;
        }
    }
}
