using FlameEdge.Agent;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Operating;

/// <summary>
/// The lines of <c>doctor</c> about configuration keys that agents refused. One text is often posted for many agents, so agents with the
/// same reason share a line.
/// </summary>
internal static class ConfigFindings
{
    private const int MaxLines = 20;

    /// <summary>A line for each reason, the most frequent first; none if nothing was refused.</summary>
    public static IEnumerable<Finding> Of(IEnumerable<AgentReading> agents)
    {
        var refusals = agents
            .SelectMany(agent => agent.State?.Config?.Refused ?? [], (agent, refused) => (agent.Birth.Agent, Refused: refused))
            .GroupBy(entry => entry.Refused, entry => entry.Agent)
            .OrderByDescending(group => group.Count())
            .ThenBy(group => group.Key.Key, StringComparer.Ordinal)
            .ToList();
        foreach (var group in refusals.Take(MaxLines))
        {
            yield return new(
                false,
                $"configuration of {ShortList.Of(group)}",
                $"{(group.Key.Key == "*" ? "the published text" : group.Key.Key)} is refused: "
                    + $"{group.Key.Why.ReplaceLineEndings(" ").TrimEnd('.')}; correct it with `flame-edge fleet config`",
                ExitCode.BadJob
            );
        }

        if (refusals.Count > MaxLines)
        {
            yield return new(
                false,
                "configuration",
                $"{refusals.Count - MaxLines} more keys are refused; `flame-edge fleet show AGENT` names them",
                ExitCode.BadJob
            );
        }
    }
}
