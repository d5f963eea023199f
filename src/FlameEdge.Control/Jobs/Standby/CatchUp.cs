using System.Globalization;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>Updates a job's record from the tasks that agents already have, because a copy or a backup may be out of date.</summary>
internal static class CatchUp
{
    /// <summary>Takes the highest attempt of each worker from tasks and states, and the job's end from its former state.</summary>
    /// <param name="record">The job as it was stored.</param>
    /// <param name="fleet">The agents, with their tasks from earlier epochs.</param>
    /// <param name="former">The last status of the job that an earlier controller published; null if there is none.</param>
    public static void Apply(JobRecord record, FleetView fleet, JobStatus? former, Moment now)
    {
        if (record.Outcome is not null)
        {
            return;
        }

        if (former is { State: JobPhase.Completed or JobPhase.Failed or JobPhase.Stopped } && former.Generation == record.Generation)
        {
            record.Outcome = former.State;
            record.OverSince = now.World;
            record.Round = former.Round;
            record.Results.ForEach(result => result.Run.Round = former.Round);
            var why = former.Reason is { } reason ? JobReasons.WithoutModelRound(reason) : null;
            record.Reason = former.State == JobPhase.Completed && why is not null ? JobReasons.WithModelRound(why, record) : why;
            record.Workers.ForEach(static worker => worker.Phase = WorkPhase.Done);
            return;
        }

        var workers = record.Workers.ToDictionary(static worker => worker.Id, StringComparer.Ordinal);
        var given = fleet.Agents.SelectMany(agent => Given(record, agent));
        foreach (var (agent, id, attempt, task) in given.Concat(fleet.Agents.SelectMany(agent => Reported(record, agent, workers))))
        {
            if (!workers.TryGetValue(id, out var worker))
            {
                Reserve(record, id);
                record.FormerAgents.Add(agent);
            }
            else if (attempt > worker.Attempt)
            {
                Place(record, worker, agent, attempt, task, now);
            }
        }
    }

    private static IEnumerable<(string Agent, string Id, int Attempt, TaskJob? Task)> Given(JobRecord record, SeenAgent agent) =>
        from task in agent.Foreign
        where task.Job == record.Job && task.Generation == record.Generation
        from worker in task.Workers
        select (agent.Name, worker.Key, worker.Value, (TaskJob?)task);

    // An agent's report is untrusted. It counts only if the broker has lost the agent's task, and only for a worker without data.
    private static IEnumerable<(string Agent, string Id, int Attempt, TaskJob? Task)> Reported(
        JobRecord record,
        SeenAgent agent,
        Dictionary<string, WorkerRecord> workers
    ) =>
        from report in agent is { FormerProtocol: null, Birth: not null, State: { } state } ? state.Work : []
        where report.Job == record.Job && report.Generation == record.Generation && report.Attempt < int.MaxValue / 2
        where workers.GetValueOrDefault(report.Worker) is { Dataset: null }
        select (agent.Name, report.Worker, report.Attempt, (TaskJob?)null);

    private static void Place(JobRecord record, WorkerRecord worker, string agent, int attempt, TaskJob? task, Moment now)
    {
        record.Move(worker, agent);
        worker.Attempt = attempt;
        worker.BeganAt = now.World;
        worker.BeganAfterRound = record.Round;
        worker.DoneSince = null;
        worker.WasShort = false;
        worker.Phase = null;
        worker.Why = null;
        worker.RetryAt = null;
        worker.IsLeaving = false;

        // A worker without data is leased from its beginning. Others count as leased when their agent has confirmed it.
        worker.IsLeaseSure = worker.Dataset is null;
        worker.LeaseSeconds =
            task?.Leased.Contains(worker.Id) == true ? task.LeaseSeconds
            : worker.IsLeaseSure ? 0
            : null;
        worker.Checkpoint = attempt > 1 ? record.CheckpointOf(worker) : null;
    }

    // An agent joined the job after the copy was made. Its worker gets a new name when it joins again, so that no name is used twice.
    private static void Reserve(JobRecord record, string id)
    {
        var at = id.LastIndexOf('_');
        if (at > 0 && ushort.TryParse(id.AsSpan(at + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var index))
        {
            record.NextIndex[id[..at]] = Math.Max(record.NextIndex.GetValueOrDefault(id[..at]), index + 1);
        }
    }
}
