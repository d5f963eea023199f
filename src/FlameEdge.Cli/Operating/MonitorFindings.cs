using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about monitors that cannot see some of their devices.</summary>
internal static class MonitorFindings
{
    private const int MaxLines = 20;
    private const string Remedy = "check the sensors; `flame-edge live --list` shows all devices";

    /// <summary>A line for each of the first twenty such monitors, and one line that counts the rest.</summary>
    public static IEnumerable<Finding> Of(IEnumerable<AgentBirth> agents)
    {
        List<Finding> blind =
        [
            .. from agent in agents.OrderBy(static agent => agent.Agent, StringComparer.Ordinal)
            from dataset in (agent.Telemetry?.ToList() ?? []).OrderBy(static dataset => dataset.Key, StringComparer.Ordinal)
            where dataset.Value.Blind is not null
            // The query takes only datasets whose Blind is not null.
            select Bad($"monitor {dataset.Key} on {agent.Agent}", PlainText.Of(dataset.Value.Blind!)),
        ];
        return blind.Count <= MaxLines
            ? blind
            : [.. blind[..MaxLines], Bad("monitors", $"{blind.Count - MaxLines} more monitors cannot see some of their devices")];
    }

    private static Finding Bad(string what, string text) => new(false, what, $"{text}; {Remedy}", ExitCode.BadData);
}
