using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Standby;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Lists the agents and standbys that have another protocol number than the controller.</summary>
internal static class UpgradeProblems
{
    /// <summary>The words for the end of such a problem.</summary>
    public const string Ending = "it needs no upgrade any more, or has left";

    /// <summary>An agent is listed also while it is away, because its jobs wait for it. A standby is listed while it runs.</summary>
    public static IEnumerable<FleetProblem> Find(ControllerCore core, Moment now, Effects effects)
    {
        foreach (var agent in core.Fleet.Agents)
        {
            if (agent is { IsOfOtherRelease: true, Birth: { } birth } && core.MayWork(agent.Name))
            {
                var effect = "Its monitors go on, but its jobs wait, and it neither gets a new model nor leaves a withdrawn one";
                yield return Of(
                    agent.Name,
                    birth.Protocol,
                    $"{effect}. If it is gone for good, run 'flame-edge fleet forget {agent.Name}'"
                );
            }
        }

        foreach (var standby in core.Controllers.AllStandbys)
        {
            if (standby.Protocol != Protocol.Number && core.Controllers.IsPresent(standby, now.Own))
            {
                effects.Due(SeenControllers.Silence);
                yield return Of(
                    standby.Controller,
                    standby.Protocol,
                    "This standby gets no copy, and would take over with an old state. Stop it until then"
                );
            }
        }
    }

    /// <summary>True while a stored problem may still exist, because the birth or the echo that shows it may be on its way.</summary>
    /// <param name="sinceStart">The time since this controller took charge.</param>
    public static bool IsUncertain(ControllerCore core, string name, TimeSpan sinceStart, Effects effects)
    {
        var isUncertain = sinceStart < SeenControllers.Silence && core.MayWork(name) && core.Fleet.Find(name)?.Birth is null;
        if (isUncertain)
        {
            effects.Due(SeenControllers.Silence - sinceStart);
        }

        return isUncertain;
    }

    private static FleetProblem Of(string name, int protocol, string effect) =>
        new()
        {
            Kind = ProblemKinds.Upgrade,
            Agent = name,
            Text =
                $"upgrade {Protocol.OlderOf(name, protocol, "the controller")}: "
                + $"{name} has protocol {protocol}, and the controller has {Protocol.Number}. {effect}",
        };
}
