using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Places a job's workers on agents, and moves them when their agent is lost.</summary>
/// <param name="record">The stored job.</param>
/// <param name="reading">The job as it can be run now.</param>
/// <param name="events">Collects the job's events.</param>
internal sealed class WorkerPlaces(JobRecord record, JobReading reading, List<JobEvent> events)
{
    /// <summary>The job as it can be run now.</summary>
    public JobReading Reading { get; set; } = reading;

    /// <summary>True if the job's document no longer matches the places of its workers.</summary>
    public bool HasChanged { get; set; } = true;

    /// <summary>Moves workers to other agents if their own agent has been lost for longer than the lease.</summary>
    public void Move(JobSpec job, FleetView fleet, FleetLoad load, Moment now, Effects effects)
    {
        foreach (
            var worker in record.Workers.Where(worker => worker is { Agent: not null, RetryAt: null } && worker.Phase != WorkPhase.Done)
        )
        {
            var from = worker.Agent!; // The loop takes only workers that have an agent.
            if (fleet.Find(from) is not { IsUp: false } agent)
            {
                continue;
            }

            var lost = agent.IsSilent ? "lost, because it sends no metrics" : "lost";
            worker.Why = worker.Dataset is { } data ? $"waits for its data '{data}' on {from}, which is {lost}" : $"{from} is {lost}";
            if (worker is not { IsLeaseSure: true, LeaseSeconds: { } seconds })
            {
                // The agent has no confirmed lease that makes it stop the worker, so the worker may still be running.
                worker.Why += worker.LeaseSeconds is null ? string.Empty : " and has not confirmed that it stopped the worker";
                continue;
            }

            var lease = TimeSpan.FromSeconds(seconds);
            if (!fleet.IsOver(agent, lease))
            {
                var over = FleetView.OverAt(agent, lease)!.Value; // A lost agent always has a time of loss, so this is not null.
                effects.WantsEcho |= over <= now.Own;
                effects.Due(over <= now.Own ? TimeSpan.FromSeconds(1) : over - now.Own);
                continue;
            }

            Unload(load, worker);
            var choice = load.Choose(record.Job, job, worker, record.ModelFileBytes);
            if (choice.IsGroupAway && worker.Dataset is null)
            {
                // It would have no work elsewhere, and would stay there after its group is back.
                worker.Why = $"{worker.Why}; it waits for an agent of its group";
            }
            else if (choice.Agent is { } to)
            {
                events.Add(
                    new JobEvent
                    {
                        Event = "move",
                        Generation = record.Generation,
                        Worker = worker.Id,
                        From = from,
                        To = to,
                        Attempt = worker.Attempt + 1,
                        Why =
                            $"{from} has been lost for longer than its lease of {seconds:0.#} s"
                            + (choice.Outside is { } why ? $"; now {why}" : ""),
                    }
                );
                Begin(worker, to, fleet, now);
            }
            else
            {
                worker.Why = $"{worker.Why}; {choice.Why}";
            }

            Load(load, worker); // Count the worker again, on its former or its new agent.
        }
    }

    /// <summary>Tracks which placements are leased, so that they end by themselves when their agent is lost.</summary>
    // A lease is never withdrawn, because the agent may be offline and miss the change.
    public void Lease(JobSpec job, FleetView fleet)
    {
        var seconds = job.Fleet.Lease.TotalSeconds;
        foreach (var worker in record.Workers.Where(worker => worker.Agent is not null))
        {
            if (worker.LeaseSeconds is not null || IsMovable(worker, fleet))
            {
                // The agent may use the longer lease until it has confirmed a shorter one.
                worker.LeaseSeconds = Math.Max(worker.LeaseSeconds ?? 0, seconds);
            }

            if (
                // The loop takes only workers that have an agent.
                fleet.Find(worker.Agent!)?.Confirmed(record.Job, record.Generation)
                    is { } confirmed
                && confirmed.Workers.GetValueOrDefault(worker.Id, -1) == worker.Attempt
                && confirmed.Leased.Contains(worker.Id)
            )
            {
                worker.IsLeaseSure = true;
                worker.LeaseSeconds = Math.Max(confirmed.LeaseSeconds, seconds);
            }
        }
    }

    private bool IsMovable(WorkerRecord worker, FleetView fleet) =>
        worker.Dataset is not { } dataset
        || (!Reading.IsBound(worker) && fleet.Holders(dataset).Any(other => other.Name != worker.Agent && other.IsCandidate));

    /// <summary>Chooses an agent for each worker that has none.</summary>
    public void Place(JobSpec job, FleetView fleet, FleetLoad load, Moment now)
    {
        var placed = new List<(WorkerRecord Worker, string? Outside)>();

        // Workers with data are placed first, because the others can run anywhere.
        foreach (var worker in record.Workers.Where(worker => worker.Agent is null).OrderBy(worker => worker.Dataset is null))
        {
            var choice = load.Choose(record.Job, job, worker, record.ModelFileBytes);
            worker.Why = choice.Why;
            if (choice.Agent is { } agent)
            {
                worker.Agent = agent;
                Load(load, worker);
                placed.Add((worker, choice.Outside));
            }
        }

        // A job starts only when all its workers have a place. Until then, no placement is kept.
        if (record.Document is null && record.Workers.Exists(worker => worker.Agent is null))
        {
            placed.ForEach(one => Unload(load, one.Worker));
            placed.ForEach(static one => one.Worker.Agent = null);
            return;
        }

        foreach (var (worker, outside) in placed)
        {
            Begin(worker, worker.Agent, fleet, now);
            events.Add(
                new JobEvent
                {
                    Event = "place",
                    Generation = record.Generation,
                    Worker = worker.Id,
                    To = worker.Agent,
                    Attempt = worker.Attempt,
                    Why = outside,
                }
            );
        }
    }

    /// <summary>Begins a new placement.</summary>
    public void Begin(WorkerRecord worker, string? agent, FleetView fleet, Moment now)
    {
        record.Move(worker, agent);
        worker.Attempt++;
        record.Results.Find(result => result.Run.Last?.Worker == worker.Id)?.Run.Last = null;
        worker.BeganAt = now.World;
        worker.BeganAfterRound = record.Round;
        worker.DoneSince = null;
        worker.WasShort = false;
        worker.IsLeaseSure = IsMovable(worker, fleet); // No task has ever listed this placement without its lease.
        worker.LeaseSeconds = worker.IsLeaseSure ? 0 : null;
        worker.Phase = null;
        worker.Why = null;
        worker.Checkpoint = worker.Attempt > 1 ? record.CheckpointOf(worker) : null;
        HasChanged = true;
    }

    /// <summary>Removes a worker from its agent.</summary>
    public void Unplace(WorkerRecord worker)
    {
        record.Move(worker, null);
        worker.Phase = null;
        HasChanged = true;
    }

    /// <summary>Adds a placed worker to its agent's load.</summary>
    // A placed worker always has an agent.
    public void Load(FleetLoad load, WorkerRecord worker) => load.Add(worker.Agent!, record.Job, worker.Id, Reading.NeedsOf(worker));

    /// <summary>Removes a placed worker from its agent's load.</summary>
    // A placed worker always has an agent.
    public void Unload(FleetLoad load, WorkerRecord worker) => load.Remove(worker.Agent!, record.Job, worker.Id, Reading.NeedsOf(worker));
}
