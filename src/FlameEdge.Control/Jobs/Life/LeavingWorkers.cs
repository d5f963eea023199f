using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>
/// Moves isolated workers, and those of drained agents, to other agents that can run them. A worker starts elsewhere only after its former
/// agent has confirmed a task without it, so it never runs twice.
/// </summary>
/// <param name="places">Begins new placements.</param>
/// <param name="events">Receives an event for each move.</param>
internal sealed class LeavingWorkers(JobRecord record, WorkerPlaces places, List<JobEvent> events)
{
    public void Move(JobSpec job, FleetView fleet, FleetLoad load, Moment now)
    {
        foreach (
            var worker in record.Workers.Where(worker => worker is { Agent: not null, RetryAt: null } && worker.Phase != WorkPhase.Done)
        )
        {
            var from = worker.Agent!; // The loop takes only workers that have an agent.
            var isolation = fleet.Isolated.Of(record, worker);
            if (fleet.Find(from) is not { IsUp: true } agent || (!agent.IsDraining && isolation is null) || places.Reading.IsBound(worker))
            {
                worker.IsLeaving = false;
                continue;
            }

            places.Unload(load, worker);
            var choice = isolation is null
                ? load.Choose(record.Job, job, worker, record.ModelFileBytes)
                : NearPeers(job, worker, isolation, fleet, load);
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
                        Why = isolation is null ? $"{from} is drained" : $"it has met none of its peers on {from}",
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

    // If the fault is with the peers, the worker would otherwise try each agent of the fleet in turn.
    private PlacementChoice NearPeers(JobSpec job, WorkerRecord worker, Isolation isolation, FleetView fleet, FleetLoad load)
    {
        return Among(isolation.Peers.Contains) is { Agent: not null } near ? near : Among(static _ => true);

        PlacementChoice Among(Predicate<string> isWanted)
        {
            var limited = worker.Copy();
            foreach (var agent in fleet.Agents.Where(agent => !isWanted(agent.Name) || fleet.Isolated.Contains(agent.Name)))
            {
                limited.Refused[agent.Name] = "it may not reach the worker's peers";
            }

            return load.Choose(record.Job, job, limited, record.ModelFileBytes);
        }
    }
}
