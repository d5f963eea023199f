using System.Collections.Concurrent;
using FlameEdge.Agent;
using FlameEdge.Federated.Exchange;
using FlameEdge.State;

namespace FlameEdge.Testing.Simulation;

/// <summary>A gateway's own state and the folders of its jobs.</summary>
/// <param name="files">A real folder for the jobs' documents.</param>
internal sealed class SimulatedDisk(string files) : IJobFolders
{
    public SimulatedStore State { get; private init; } = new();

    public ConcurrentDictionary<JobKey, SimulatedStore> Jobs { get; private init; } = [];

    /// <summary>The folders that were deleted, in order.</summary>
    public ConcurrentQueue<JobKey> Deleted { get; private init; } = [];

    /// <summary>Those of them that had rounds of an aggregator.</summary>
    public ConcurrentQueue<JobKey> DeletedRounds { get; private init; } = [];

    /// <summary>The simulation's own record of the models that the monitor has refused with this disk.</summary>
    public ConcurrentDictionary<string, bool> RefusedModels { get; private init; } = [];

    /// <summary>What a power cut would leave now.</summary>
    public SimulatedDisk Copy() =>
        new(files)
        {
            State = new(State),
            Jobs = new(Jobs.Select(static job => KeyValuePair.Create(job.Key, new SimulatedStore(job.Value)))),
            Deleted = new(Deleted),
            RefusedModels = RefusedModels,
            DeletedRounds = new(DeletedRounds),
        };

    public IReadOnlyList<JobKey> List() => [.. Jobs.Keys];

    public IStateStore Open(JobKey job) => Jobs.GetOrAdd(job, static _ => new());

    public string FileOf(JobKey job, string name) => Path.Combine(Directory.CreateDirectory(Path.Combine(files, $"{job}")).FullName, name);

    public void Delete(JobKey job)
    {
        if (Jobs.TryRemove(job, out var state))
        {
            if (state.List(Checkpoints.RoundsCollection).Count > 0)
            {
                DeletedRounds.Enqueue(job);
            }

            Deleted.Enqueue(job);
            Directory.Delete(FileOf(job, string.Empty), recursive: true);
        }
    }
}
