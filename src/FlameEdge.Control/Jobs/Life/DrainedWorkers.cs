using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>
/// Moves workers from drained agents to other agents that can run them. A worker starts elsewhere only after its former agent has confirmed
/// a task without it, so it never runs twice.
/// </summary>
/// <param name="places">Begins new placements.</param>
/// <param name="events">Receives an event for each move.</param>
internal sealed class DrainedWorkers(JobRecord record, WorkerPlaces places, List<JobEvent> events)
{
    public void Move(JobSpec job, FleetView fleet, FleetLoad load, Moment now)
    {
        foreach (
            var worker in record.Workers.Where(worker => worker is { Agent: not null, RetryAt: null } && worker.Phase != WorkPhase.Done)
        )
        {
            var from = worker.Agent!; // The loop takes only workers that have an agent.
            if (fleet.Find(from) is not { IsUp: true } agent || !agent.IsDraining || places.Reading.IsBound(worker))
            {
                worker.IsLeaving = false;
                continue;
            }

            places.Unload(load, worker);
            var choice = load.Choose(record.Job, job, worker, record.ModelFileBytes);
            if (choice.Agent is { } to && worker.IsLeaving && agent.HasGivenUp(record.Job, record.Generation, worker.Id))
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
                        Why = $"{from} is drained",
                    }
                );
                worker.IsLeaving = false;
                places.Begin(worker, to, fleet, now);
            }
            else
            {
                worker.IsLeaving = choice.Agent is not null;
            }

            places.Load(load, worker);
        }
    }
}
