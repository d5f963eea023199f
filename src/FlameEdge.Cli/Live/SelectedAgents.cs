using System.IO.Enumeration;
using FlameEdge.Client.Devices;
using FlameEdge.Client.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Live;

/// <summary>The agents that the option <c>--agent</c> selects.</summary>
/// <param name="pattern">A name, or a pattern such as <c>kitchen-*</c>.</param>
internal sealed class SelectedAgents(OperatorSession session, string? pattern)
{
    /// <summary>The agent, if the option has a name and no pattern.</summary>
    public AgentId? Only { get; } = pattern is not null && SafeName.IsSafe(pattern) ? new AgentId(pattern) : null;

    public bool Has(AgentId agent) =>
        SafeName.IsSafe(agent.Value)
        && session.Senders.MayWork(agent.Value)
        && FileSystemName.MatchesSimpleExpression(pattern, agent.Value, ignoreCase: false);

    /// <summary>Makes a feed of their devices.</summary>
    public LiveFeed NewFeed() =>
        new(session.Session.Live, session.Bulletin, session.Self, Has, TimeProvider.System)
        {
            Finder = new(session.Session, session.Controller) { Only = Only },
        };
}
