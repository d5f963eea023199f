using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Hosting;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>Gives the own loops on an agent their data and a folder. A loop never gets a file that came through the broker.</summary>
/// <remarks>A script may unpickle its data or import from its folder, so such a file could run code.</remarks>
internal sealed class AgentLoops
{
    /// <summary>The trainers of the agent's own configuration.</summary>
    public IReadOnlyDictionary<string, OpenLoop> Commands { get; init; } = new Dictionary<string, OpenLoop>(StringComparer.Ordinal);

    /// <summary>The agent's state folder, to which it writes the files of all jobs; null if it has none.</summary>
    public string? StateFolder { get; init; }

    /// <summary>Creates the folder in which a worker's child process runs; null for the current one.</summary>
    public Func<JobKey, WorkerId, string?> FolderOf { get; init; } = static (_, _) => null;

    /// <summary>The setup of one worker.</summary>
    public LoopSetup For(JobKey job, WorkerId worker, DataAccess data) =>
        new()
        {
            Commands = Commands,
            PathOf = dataset => PathOf(data.Resolve(dataset), data),
            Folder = () => FolderOf(job, worker),
        };

    private string? PathOf(DatasetSpec dataset, DataAccess data)
    {
        if (dataset.Source is not { } source)
        {
            throw new DatasetException(
                $"dataset '{dataset.Id}' has the rows of sensors, which a loop cannot read; use one with format: own"
            );
        }

        // The owner's own datasets may be anywhere.
        return source is { Folder.IsEverywhere: false, Paths: [var path, ..] } && Refusal(path, source.Folder, data) is { } why
            ? throw new DatasetException($"dataset '{dataset.Id}' names {path}: {why}")
            : LoopSetup.ExistingPathOf(dataset);
    }

    private string? Refusal(string path, DataFolder folder, DataAccess data) =>
        data.IsBrought(path)
            ? "a loop gets no file that came with a job; copy the file into the data folder"
            : folder.RefusalOfFileOrFolder(path)
                ?? (
                    MayHoldFilesOfJobs(path, data.Root)
                        ? "it is in or above the agent's state folder, which has the files of jobs; keep the data in a folder of their own"
                        : null
                );

    // By default, the data folder is the one part of the state folder to which the agent writes nothing.
    private bool MayHoldFilesOfJobs(string path, string dataFolder) =>
        StateFolder is { } state
        && (DataFolder.Contains(state, path) || DataFolder.Contains(path, state))
        && (DataFolder.Contains(dataFolder, state) || !DataFolder.Contains(dataFolder, path));
}
