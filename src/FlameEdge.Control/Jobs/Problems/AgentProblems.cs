using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Decides when a lost agent is a problem, and when that ends.</summary>
internal static class AgentProblems
{
    /// <summary>A shorter loss is usually a reconnect.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>The agents that have been lost for longer than <see cref="Patience"/>.</summary>
    public static IEnumerable<FleetProblem> Find(ControllerCore core, Moment now, Effects effects)
    {
        foreach (var agent in core.Fleet.Agents)
        {
            if (agent is not { Birth: not null, LostSince: { } since } || EndingOf(core, agent.Name) is not null)
            {
                continue;
            }

            if (now.Own < since + Patience)
            {
                effects.Due(since + Patience - now.Own);
            }
            else
            {
                yield return Of(agent.Name) with
                {
                    Since = now.World - (now.Own - since),
                };
            }
        }
    }

    /// <summary>The problem of a lost agent, without its time.</summary>
    public static FleetProblem Of(string agent) =>
        new()
        {
            Kind = ProblemKinds.Lost,
            Agent = agent,
            Text =
                "the agent is lost; check its power and its network. "
                + $"If it is gone for good, run 'flame-edge fleet replace {agent} NEW' or 'flame-edge fleet forget {agent}'",
        };

    /// <summary>Why an agent is not lost; null if it is lost, or if the controller has not seen it since its own start.</summary>
    public static string? EndingOf(ControllerCore core, string name) =>
        core.Fleet.Find(name) is { IsUp: true } && core.MayWork(name) ? "the agent is back" : ExcuseOf(core, name);

    /// <summary>Why an agent is away on purpose; null if it is online or lost.</summary>
    public static string? ExcuseOf(ControllerCore core, string name) =>
        core.Fleet.Find(name) switch
        {
            _ when !core.MayWork(name) => "the agent is retired",
            { IsUp: true } => null,
            _ when core.Roster.Drained.Contains(name) => "the agent is drained",
            { } agent when WasStopped(agent) => "the agent was back, and has been stopped",
            _ => null,
        };

    private static bool WasStopped(SeenAgent agent) => agent.State is { State: AgentCondition.Disconnected, Reason: null };
}
