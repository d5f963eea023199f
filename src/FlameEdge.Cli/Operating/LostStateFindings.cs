using FlameEdge.Agent;
using FlameEdge.Cli.Watching;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.LiteDb;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about data that was lost with damaged databases.</summary>
internal static class LostStateFindings
{
    /// <summary>A line if the controller or the agent that uses this state folder has lost something.</summary>
    public static IEnumerable<Finding> In(string folder) =>
        from place in new[] { folder, Path.Combine(folder, "agent"), Path.Combine(folder, WatchFolder.Here.Controller) }
        let lost = LiteDbStateStore.LossIn(place)
        where lost is not null
        select new Finding(false, $"state in {folder}", lost, ExitCode.BadState);

    /// <summary>A line for each agent that reports a loss.</summary>
    public static IEnumerable<Finding> Of(IEnumerable<AgentBirth> agents) =>
        from agent in agents
        where agent.LostState is not null
        select new Finding(false, $"state of {agent.Agent}", PlainText.Of(agent.LostState ?? string.Empty), ExitCode.BadState);
}
