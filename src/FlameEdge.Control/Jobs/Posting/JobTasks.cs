using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Slices;

namespace FlameEdge.Control.Jobs.Posting;

/// <summary>A job's part of the agents' tasks.</summary>
internal sealed class JobTasks(JobRecord record, WorkerPlaces places, JobEnding ending, UpgradeHold hold, ControllerOptions options)
{
    /// <summary>The slices of the job's newest document, if it has any.</summary>
    public JobSlices? Slices { get; set; }

    private bool IsOver => record.Outcome is not null;

    /// <summary>
    /// Returns each agent's part of the job. If all of an agent's workers wait for their next attempt, its part is sent without workers, so
    /// that the agent keeps their state.
    /// </summary>
    public IEnumerable<(string Agent, TaskJob Task)> ByAgent(FleetView fleet, Moment now)
    {
        if (Desired(fleet, now) is not { } desired || record.Document is not { } document)
        {
            return [];
        }

        // Once a stopped run is quiet, only the workers stay that have a checkpoint to hand over. Their agents may be away for long.
        var only = record.OwedCheckpoints is { } owed && ending.IsQuiet(fleet, now) ? owed : null;
        return record
            .Workers.Where(worker => worker is { Agent: not null, Attempt: > 0 } && only?.Contains(worker.Id) != false)
            .Where(worker => !(IsOver && (worker.RetryAt is not null || worker.Phase == WorkPhase.Done)))
            .Select(worker => (Agent: worker.Agent!, Worker: worker is { RetryAt: null, IsLeaving: false } ? worker : null))
            .Concat(Keepers(fleet).Select(agent => (Agent: agent, Worker: (WorkerRecord?)null)))
            .GroupBy(entry => entry.Agent, entry => entry.Worker, StringComparer.Ordinal)
            .Select(group => (Agent: group.Key, Workers: group.OfType<WorkerRecord>().ToList()))
            .Select(part => (part.Agent, TaskFor(fleet.Find(part.Agent), part.Workers, DocumentOf(part.Agent), desired)));

        string DocumentOf(string agent) => Slices?.HashFor(agent, fleet.Find(agent)?.Birth) ?? document;
    }

    /// <summary>Agents with the state of a trainer or site that they have refused, or whose dataset has left.</summary>
    public IEnumerable<string> Keepers(FleetView fleet) =>
        IsOver
            ? []
            : record
                .Workers.Where(worker => worker is { Agent: null, Attempt: > 0 } && places.Reading.IsLearner(worker))
                .SelectMany(static worker => worker.Refused.Keys)
                .Union(record.AbsentWorkers.Select(static worker => worker.Agent).OfType<string>(), StringComparer.Ordinal)
                .Where(agent => fleet.Find(agent) is not null);

    private static bool Lists(TaskJob task, List<WorkerRecord> workers) =>
        task.Workers.Count == workers.Count
        && workers.TrueForAll(worker =>
            task.Workers.GetValueOrDefault(worker.Id, -1) == worker.Attempt
            && task.Leased.Contains(worker.Id) == worker.LeaseSeconds.HasValue
            && task.Checkpoints?.GetValueOrDefault(worker.Id) == worker.Checkpoint
        );

    // If the agent's part is unchanged, the same object is returned. This avoids serializing the task to compare it.
    private TaskJob TaskFor(SeenAgent? agent, List<WorkerRecord> workers, string document, DesiredWork desired) =>
        agent?.SentTask?.Jobs.FirstOrDefault(work => work.Job == record.Job) is { } known
        && (known.Generation, known.Document, known.Desired) == (record.Generation, document, desired)
        && known.Submission == record.Submission
        && known.LeaseSeconds.Equals(places.Reading.FleetSettings.Lease.TotalSeconds)
        && Lists(known, workers)
            ? known
            : TaskOf(workers, document, desired);

    private TaskJob TaskOf(List<WorkerRecord> workers, string document, DesiredWork desired)
    {
        var attempts = workers.ToDictionary(worker => worker.Id, worker => worker.Attempt, StringComparer.Ordinal);
        var checkpoints = workers
            .Where(worker => worker.Checkpoint is not null)
            .ToDictionary(worker => worker.Id, worker => worker.Checkpoint!, StringComparer.Ordinal);
        var leased = workers.Where(worker => worker.LeaseSeconds is not null).Select(worker => worker.Id);
        return new()
        {
            Job = record.Job,
            Generation = record.Generation,
            Document = document,
            Desired = desired,
            LeaseSeconds = places.Reading.FleetSettings.Lease.TotalSeconds,
            Workers = new SortedDictionary<string, int>(attempts, StringComparer.Ordinal),
            Leased = [.. leased.Order(StringComparer.Ordinal)],
            Checkpoints = checkpoints.Count > 0 ? checkpoints : null,
            LearnsWholeFile = record.LearnsWholeFile,
            Submission = record.Submission,
        };
    }

    // A job without a desired state is left out of the tasks.
    private DesiredWork? Desired(FleetView fleet, Moment now) =>
        record.Outcome switch
        {
            null => record.Wish == DesiredState.Pause || hold.Pauses ? DesiredWork.Pause : DesiredWork.Run,
            JobPhase.Completed when now.World - record.OverSince < options.EndGrace => DesiredWork.Run,
            JobPhase.Stopped when record.OwedCheckpoints is not null || !ending.IsQuiet(fleet, now) => DesiredWork.Pause,
            _ => null,
        };
}
