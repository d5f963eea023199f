using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Operating;

/// <summary>The lines of <c>doctor</c> about the jobs and rows that agents have set aside.</summary>
internal static class SetAsideFindings
{
    private const int MaxLines = 20;
    private const string Manual = "docs/backup.md shows how to go on with it or remove it";

    public static IEnumerable<Finding> Of(IEnumerable<AgentReading> agents)
    {
        var lines = agents
            .Select(static agent => (agent.Birth.Agent, Text: string.Join(", ", PartsOf(agent))))
            .Where(static one => one.Text.Length > 0)
            .ToList();
        foreach (var (agent, text) in lines.Take(MaxLines))
        {
            yield return new(true, $"set aside on {agent}", $"{PlainText.Of(text)}; {Manual}") { IsNote = true };
        }

        if (lines.Count > MaxLines)
        {
            yield return new(true, "set aside", $"{lines.Count - MaxLines} more agents have set state aside") { IsNote = true };
        }
    }

    private static IEnumerable<string> PartsOf(AgentReading agent)
    {
        var folders = agent.State?.SetAside ?? [];
        var rows =
            from dataset in agent.Birth.Telemetry ?? new Dictionary<string, TelemetryFigures>()
            where dataset.Value.SetAside > 0
            select $"{dataset.Value.SetAside} rows of '{dataset.Key}'";
        string[] more = agent.State?.SetAsideCount - folders.Count is > 0 and var count ? [$"{count} further folders in jobs/"] : [];
        return [.. rows, .. folders.Select(static folder => $"jobs/{folder}"), .. more];
    }
}
