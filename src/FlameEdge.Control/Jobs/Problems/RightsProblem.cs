using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>The last step of an upgrade: the broker still has rights with which gateways may read each other's messages.</summary>
internal sealed class RightsProblem
{
    private const string Remedy =
        "Give each bridge the present bridge.conf. Then run 'flame-edge fleet init --broker URL' beside the fleet's folder, "
        + "or your command 'flame-edge topology acl', and let the broker reload the rights";

    private TimeSpan _agentsKnowAt = TimeSpan.MinValue;

    /// <summary>The longest pause between an agent's tests of its rights. Each test costs traffic on a metered line.</summary>
    public static TimeSpan AgentPause { get; } = TimeSpan.FromMinutes(10);

    /// <summary>True if the controller's own rights are old; null until it has tested them.</summary>
    public bool? AreOld { get; private set; }

    /// <summary>Takes the result of the controller's test, and returns it.</summary>
    public bool Note(bool areOld, Moment now)
    {
        // The rights of all members are written together, but agents find that out later.
        _agentsKnowAt = AreOld == true && !areOld ? now.Own + AgentPause + TimeSpan.FromMinutes(1) : _agentsKnowAt;
        AreOld = areOld;
        return areOld;
    }

    /// <summary>The problem, once no agent needs the old rights any more.</summary>
    public IEnumerable<FleetProblem> Find(ControllerCore core, Moment now, Effects effects)
    {
        if (AreOld != true && now.Own < _agentsKnowAt)
        {
            effects.Due(_agentsKnowAt - now.Own);
            yield break;
        }

        var agents = core.Fleet.Agents.Where(agent => agent.Birth is not null && core.MayWork(agent.Name)).ToList();
        List<string> readers =
        [
            .. agents.Where(static agent => agent is { IsUp: true, State.HasOldRights: true }).Select(static agent => agent.Name),
        ];
        if (
            (AreOld != true && readers.Count == 0) || agents.Exists(static agent => agent.Birth?.Protocol < Protocol.FirstWithPresentTopics)
        )
        {
            yield break;
        }

        yield return new()
        {
            Kind = ProblemKinds.OldRights,
            Text =
                AreOld == true
                    ? $"the broker has the rights of an older release, so gateways can read each other's messages. {Remedy}"
                    : $"{Placement.Names(readers)} could read other gateways' messages at the last test, up to 10 minutes ago. {Remedy}",
        };
    }
}
