using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>The last step of an upgrade: the broker still has rights with which gateways may read each other's messages.</summary>
internal static class RightsProblem
{
    private const string Remedy =
        "Give each bridge the present bridge.conf. Then run 'flame-edge fleet init --broker URL' beside the fleet's folder, "
        + "or your command 'flame-edge topology acl', and let the broker reload the rights";

    /// <summary>The problem, once all agents are upgraded. Older ones need the old rights.</summary>
    public static IEnumerable<FleetProblem> Find(ControllerCore core)
    {
        var agents = core.Fleet.Agents.Where(agent => agent.Birth is not null && core.MayWork(agent.Name)).ToList();
        List<string> readers =
        [
            .. agents.Where(static agent => agent is { IsUp: true, State.HasOldRights: true }).Select(static agent => agent.Name),
        ];
        if ((core.HasOldRights != true && readers.Count == 0) || agents.Exists(static agent => agent.Birth?.Protocol < Protocol.Number))
        {
            yield break;
        }

        yield return new()
        {
            Kind = ProblemKinds.OldRights,
            Text =
                core.HasOldRights == true
                    ? $"the broker has the rights of an older release, so gateways can read each other's messages. {Remedy}"
                    : $"{Placement.Names(readers)} could read other gateways' messages at the last test, up to 10 minutes ago. {Remedy}",
        };
    }
}
