using FlameEdge.Control.Fleet;
using FlameEdge.Control.Gates;
using FlameEdge.Diagnostics;
using FlameEdge.LiteDb;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Serving;

/// <summary>A folder for each submission of a job: <c>JOB.GENERATION</c>, with <c>state</c>, <c>files</c> and <c>trainers</c>.</summary>
internal sealed class JobFolders(string path, ILogger logger) : IJobFolders
{
    // Must be a full path, because a job's relative paths are resolved in the data folder.
    private readonly string _root = Path.GetFullPath(path);

    /// <summary>The job folders in an agent's state folder.</summary>
    public static JobFolders In(string state, ILogger logger) => new(Path.Combine(state, "jobs"), logger);

    public IReadOnlyList<JobKey> List() =>
        !Directory.Exists(_root)
            ? []
            :
            [
                .. Directory
                    .EnumerateDirectories(_root)
                    .Select(static path => RunName.Read(Path.GetFileName(path)))
                    .OfType<RunName>()
                    .Select(static run => new JobKey(new JobId(run.Job), run.Generation)),
            ];

    public IStateStore Open(JobKey job) => LiteDbStateStore.Open(Path.Combine(FolderOf(job), "state"), logger);

    public string FileOf(JobKey job, string name) => Path.Combine(Created(Path.Combine(FolderOf(job), "files")), name);

    /// <summary>Creates the folder in which a worker's child process runs. No file of a job is ever written there.</summary>
    public string OfTrainer(JobKey job, WorkerId worker) => Created(Path.Combine(FolderOf(job), "trainers", worker.Value));

    public long SizeOf(JobKey job) => StorageGate.SizeOf(FolderOf(job));

    public void Delete(JobKey job)
    {
        try
        {
            if (Directory.Exists(FolderOf(job)))
            {
                Directory.Delete(FolderOf(job), recursive: true);
            }
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The remaining files only cost space. The next start deletes them.
        }
    }

    private static string Created(string folder)
    {
        try
        {
            return Directory.CreateDirectory(folder).FullName;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"the folder {folder} cannot be made: {exception.Message.TrimEnd('.')}. Free space, or give the agent write access.",
                exception
            );
        }
    }

    private string FolderOf(JobKey job) => Path.Combine(_root, job.ToString());
}
