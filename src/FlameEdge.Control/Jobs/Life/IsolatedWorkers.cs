using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Texts;

namespace FlameEdge.Control.Jobs.Life;

/// <summary>Finds an aggregator that meets none of its running peers. <see cref="LeavingWorkers"/> then moves it.</summary>
/// <remarks>Both sides must report that they are alone. A peer that still reads its data has not joined, and reports nothing.</remarks>
internal sealed class IsolatedWorkers(JobRecord record)
{
    private const int MaxPeers = 4;

    // Agents report after 30 s. After a cut, their old reports can arrive some seconds before the new ones.
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(20);

    private (string Worker, int Attempt, TimeSpan Since)? _suspect;

    public void Find(JobReading reading, FleetView fleet, Moment now, Effects effects)
    {
        ForgetThoseThatMet(fleet);
        if (Loneliest(reading, fleet) is not var (worker, peers) || fleet.Isolated.Of(record, worker) is not null)
        {
            _suspect = null;
            return;
        }

        var since = _suspect is { } known && (known.Worker, known.Attempt) == (worker.Id, worker.Attempt) ? known.Since : now.Own;
        _suspect = (worker.Id, worker.Attempt, since);
        if (now.Own < since + s_patience)
        {
            effects.Due(since + s_patience - now.Own);
        }
        else if (worker.Agent is { } agent && fleet.Find(agent)?.Birth is { } birth)
        {
            fleet.Isolated.Add(
                new(agent, birth.Incarnation, record.Job, record.Generation, worker.Id, worker.Attempt, [.. peers.Take(MaxPeers)])
            );
        }
    }

    // A worker that cannot move may meet its peers after a repair.
    private void ForgetThoseThatMet(FleetView fleet)
    {
        foreach (var worker in record.Workers.Where(static worker => worker is { Dataset: null, IsLeaving: false }))
        {
            if (
                fleet.Isolated.Of(record, worker) is { } isolation
                && ReportOf(worker, fleet) is { Phase: WorkPhase.Running or WorkPhase.Done, Alone: null }
            )
            {
                fleet.Isolated.All.Remove(isolation);
            }
        }
    }

    // If two aggregators miss each other, the fault is probably with the one that misses more peers.
    private (WorkerRecord Worker, List<string> Peers)? Loneliest(JobReading reading, FleetView fleet)
    {
        var alone = record
            .Workers.SelectMany(worker => PlacesAlone(worker, fleet), static (worker, place) => (Place: place, Worker: worker))
            .ToLookup(static one => one.Place, static one => one.Worker);
        var found =
            from worker in record.Workers
            where worker.Dataset is null
            let peers = PlacesAlone(worker, fleet).SelectMany(place => alone[place]).Where(peer => peer.Role != worker.Role).ToList()
            let agents = peers.Select(static peer => peer.Agent).OfType<string>().Distinct().Where(agent => agent != worker.Agent).ToList()
            where agents.Count > 0
            orderby peers.Count descending, reading.IsTop(worker) descending
            select ((WorkerRecord, List<string>)?)(worker, agents);
        return found.FirstOrDefault();
    }

    private IEnumerable<(string Channel, string? Group)> PlacesAlone(WorkerRecord worker, FleetView fleet) =>
        ReportOf(worker, fleet) is { Phase: WorkPhase.Running, Alone: { } channels }
            ? channels.OfType<string>().Select(channel => (channel, worker.Groups.GetValueOrDefault(channel)))
            : [];

    private WorkReport? ReportOf(WorkerRecord worker, FleetView fleet) =>
        worker.Agent is { } name && fleet.Find(name) is { IsUp: true } agent ? agent.ReportOf(record.Job, record.Generation, worker) : null;
}
