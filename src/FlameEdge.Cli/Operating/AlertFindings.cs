using FlameEdge.Agent;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about agents that need attention, such as one with a full disk.</summary>
internal static class AlertFindings
{
    /// <summary>A line for each alert, and for each state that cannot be written.</summary>
    public static IEnumerable<Finding> Of(IEnumerable<AgentReading> agents)
    {
        foreach (var agent in agents)
        {
            if (agent.State is { State: AgentCondition.Alert, Reason: { } reason })
            {
                yield return new(false, $"agent {agent.Birth.Agent}", PlainText.Of(reason), ExitCode.BadState);
            }
            else if (agent.Birth.StateFault is { } fault)
            {
                yield return new(false, $"state of {agent.Birth.Agent}", PlainText.Of(fault), ExitCode.BadState);
            }
        }
    }
}
