using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Metrics;

/// <summary>The figures of a fleet at one moment.</summary>
/// <param name="Agents">Number of agents by condition.</param>
/// <param name="Jobs">Number of jobs by phase.</param>
/// <param name="Alarms">Number of alarms by kind.</param>
/// <param name="Incidents">Number of open incidents by state.</param>
/// <param name="Devices">Number of watched devices by condition, without those of agents in this process.</param>
/// <param name="Rounds">The jobs with their newest round.</param>
/// <param name="Each">The agents that have series of their own.</param>
internal sealed record FleetFigures(
    IReadOnlyDictionary<string, int> Agents,
    IReadOnlyDictionary<string, int> Jobs,
    IReadOnlyDictionary<string, int> Alarms,
    IReadOnlyDictionary<string, int> Incidents,
    IReadOnlyDictionary<string, int> Devices,
    IReadOnlyList<JobFigures> Rounds,
    IReadOnlyList<SeenFigures> Each
)
{
    // The allowed tag values of the series. Other values from agents are ignored.
    private static readonly string[] s_alarmKinds = ["silent", "class", "unusual", "test", "state", "limit"];
    private static readonly string[] s_incidentStates = ["new", "taken", "resting"];
    private static readonly string[] s_deviceConditions = ["normal", "alarm", "silent", "paused"];
    private static readonly string[] s_agentConditions = ["up", "lost"];
    private static readonly JobPhase[] s_phases = Enum.GetValues<JobPhase>();

    /// <summary>The fleet's problems, the oldest first.</summary>
    public IReadOnlyList<FleetProblem> Problems { get; init; } = [];

    /// <summary>Number of problems by kind.</summary>
    public Dictionary<string, int> ProblemCounts =>
        Sum([.. ProblemKinds.Listed], Problems.CountBy(static problem => problem.Kind, StringComparer.Ordinal));

    /// <summary>Counts a controller's fleet.</summary>
    /// <param name="measured">Names of the agents that have series of their own; new ones are added while there is room.</param>
    /// <param name="most">The maximum number of agents with series of their own.</param>
    public static FleetFigures Of(ControllerCore core, Moment now, HashSet<string> measured, int most)
    {
        var agents = core.Fleet.Agents.Where(static agent => agent.Birth is not null).ToList();
        measured.IntersectWith(agents.Select(static agent => agent.Name));
        measured.UnionWith(agents.Select(static agent => agent.Name).Where(name => !measured.Contains(name)).Take(most - measured.Count));
        var up = agents.Where(agent => !IsLost(agent)).ToList();
        return new(
            Sum(s_agentConditions, [new("up", up.Count), new("lost", agents.Count - up.Count)]),
            s_phases.ToDictionary(NameOf, phase => CountOf(core, phase), StringComparer.Ordinal),
            Sum(s_alarmKinds, up.SelectMany(static agent => agent.Figures?.Last.Alarms ?? new Dictionary<string, int>())),
            Sum(s_incidentStates, up.SelectMany(static agent => agent.Figures?.Last.Incidents ?? new Dictionary<string, int>())),
            Sum(
                s_deviceConditions,
                up.Where(static agent => !LiveMetrics.IsHere(agent.Name))
                    .SelectMany(static agent => agent.Figures?.Last.Devices ?? new Dictionary<string, int>())
            ),
            [.. core.Lives.Values.Select(static life => new JobFigures(life.Record.Job, life.Record.Round, life.Record.Accuracy))],
            [
                .. agents
                    .Where(agent => measured.Contains(agent.Name))
                    .Select(agent => new SeenFigures(
                        agent.Name,
                        !IsLost(agent),
                        IsLost(agent) ? null : agent.Figures?.Last,
                        agent.Figures?.Bytes
                    )),
            ]
        );

        bool IsLost(SeenAgent agent) => agent.LostSince <= now.Own;
    }

    private static int CountOf(ControllerCore core, JobPhase phase) =>
        phase == JobPhase.Unknown ? core.Former.UnknownCount : core.Lives.Values.Count(life => life.Record.Phase == phase);

    private static string NameOf(JobPhase phase) => phase.ToString().ToLowerInvariant();

    // Includes every name, because a series that ends would keep its last value.
    private static Dictionary<string, int> Sum(string[] names, IEnumerable<KeyValuePair<string, int>> counts)
    {
        var sums = names.ToDictionary(static name => name, static _ => 0, StringComparer.Ordinal);
        foreach (var (name, count) in counts.Where(count => sums.ContainsKey(count.Key)))
        {
            sums[name] += count;
        }

        return sums;
    }
}

/// <summary>The latest round and accuracy of a job.</summary>
internal sealed record JobFigures(string Job, int Round, double? Accuracy);

/// <summary>The figures of an agent. Those that it has not published are null.</summary>
internal sealed record SeenFigures(string Agent, bool IsUp, AgentMetrics? Last, long? Bytes)
{
    /// <summary>The number of alarms of the agent's devices; null if it watches none.</summary>
    public int? Alarms => Last?.Devices is null ? null : Last.Alarms?.Values.Sum() ?? 0;
}
