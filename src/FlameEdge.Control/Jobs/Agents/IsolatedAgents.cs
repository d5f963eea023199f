using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;

namespace FlameEdge.Control.Jobs.Agents;

/// <summary>The agents that reach the controller, but not other agents. They get a worker only if no other agent can run it.</summary>
internal sealed class IsolatedAgents
{
    // The controller's own state holds the list.
    private const int MaxKept = 100;

    /// <summary>The last isolation of each agent in each job, the oldest first.</summary>
    public List<Isolation> All { get; set; } = [];

    public bool Contains(string agent) => All.Exists(known => known.Agent == agent);

    /// <summary>The isolation of a worker's present placement; null for none.</summary>
    public Isolation? Of(JobRecord record, WorkerRecord worker) =>
        All.Find(known =>
            (known.Job, known.Generation, known.Worker, known.Attempt) == (record.Job, record.Generation, worker.Id, worker.Attempt)
        );

    public void Add(Isolation isolation) =>
        All = [.. All.Where(known => (known.Agent, known.Job) != (isolation.Agent, isolation.Job)).TakeLast(MaxKept - 1), isolation];

    /// <summary>Forgets the agents that have restarted, or that are out of service.</summary>
    public void Review(FleetView fleet, Predicate<string> isInService) =>
        All.RemoveAll(known =>
            !isInService(known.Agent) || fleet.Find(known.Agent)?.Birth is { } birth && birth.Incarnation != known.Incarnation
        );

    /// <summary>One problem for each agent.</summary>
    public IEnumerable<FleetProblem> Problems() =>
        All.Select(static known => new FleetProblem
        {
            Kind = ProblemKinds.Isolated,
            Agent = known.Agent,
            Text =
                $"{known.Worker} of job '{known.Job}' has met none of its peers on {Placement.Names(known.Peers)}, "
                + "so the controller avoids this agent. Give a bridge between them the present bridge.conf, "
                + "and write the broker's rights again with 'flame-edge fleet init' or 'flame-edge topology acl'. Then restart this agent",
        });
}
