using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Telemetry;
using static FlameEdge.Control.Fleet.TelemetryHealth;

namespace FlameEdge.Cli.Operating;

/// <summary>
/// The lines of <c>doctor</c> about the telemetry that agents collected. Datasets that cannot be learned from come first.
/// </summary>
internal static class TelemetryFindings
{
    private const int MaxLines = 20;

    /// <summary>
    /// A line for each of the first twenty datasets, and one line that sums up the rest. No line if no telemetry is collected.
    /// </summary>
    public static IEnumerable<Finding> Of(IEnumerable<AgentBirth> agents)
    {
        var births = agents.ToList();
        foreach (var birth in births)
        {
            if (birth.TelemetrySummary is { } summary)
            {
                var text = $"{summary.Count - summary.Faulty} of {summary.Count} datasets work";
                yield return new(summary.Faulty == 0, $"telemetry on {birth.Agent}", text, ExitCode.BadData);
            }
        }

        var datasets = births
            .SelectMany(agent =>
                (
                    agent.Telemetry ?? agent.TelemetrySummary?.Worst ?? new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal)
                ).Select(entry => (Agent: agent.Agent, Name: entry.Key, Figures: entry.Value))
            )
            .OrderBy(dataset => IsWell(dataset.Figures))
            .ThenByDescending(dataset => dataset.Figures.Dropped.Values.Sum())
            .ThenBy(dataset => dataset.Agent, StringComparer.Ordinal)
            .ThenBy(dataset => dataset.Name, StringComparer.Ordinal)
            .ToList();
        foreach (var (agent, name, figures) in datasets.Take(MaxLines))
        {
            yield return new(
                IsWell(figures),
                $"telemetry {name} on {agent}",
                Words(figures, agent),
                IsWell(figures) ? ExitCode.Ok : ExitCode.BadData
            );
        }

        if (datasets.Count > MaxLines)
        {
            var rest = datasets[MaxLines..];
            yield return new(
                rest.TrueForAll(dataset => IsWell(dataset.Figures)),
                "telemetry",
                $"{rest.Count} more datasets with {rest.Sum(dataset => dataset.Figures.Rows.Values.Sum(count => (long)count))} rows; "
                    + "`flame-edge fleet show AGENT` has their figures",
                ExitCode.BadData
            );
        }
    }

    private static string Words(TelemetryFigures figures, string agent)
    {
        var rows =
            figures.Windows is { } windows ? $"{windows} windows"
            : figures.Rows.Count == 0 ? "no rows"
            : $"{figures.Rows.Values.Sum()} rows ({List(figures.Rows)})";
        string?[] parts =
        [
            $"{rows} of {figures.Messages} messages",
            figures.Waiting,
            figures.Dropped.Count == 0 ? null : $"dropped: {List(figures.Dropped)}",
            figures.Fault ?? Remedy(figures, agent),
        ];
        var explanations = figures.Dropped.OrderByDescending(static drop => drop.Value).Select(static drop => Explain(drop.Key)).Distinct();
        return string.Join("\n       ", explanations.Prepend(string.Join("; ", parts.OfType<string>())));
    }

    private static string? Remedy(TelemetryFigures figures, string agent) =>
        figures switch
        {
            _ when IsWell(figures) => null,
            { Messages: 0 } => "no message since the agent's start: check the topic, that the sensors send, and the rights at the broker "
                + "(the agent must be allowed to read the topic, and the sensors to write it: docs/security.md)",
            _ when Dropped(figures, static reason => reason != DropReason.Repeated) > 0 =>
                $"the log of {agent} shows what came and how to correct it",
            _ => "check the length of 'window', and that the times in 'timeField' advance",
        };

    private static string Explain(string key) =>
        DropReason.Of(key) is { } reason
            ? $"{reason.Name}: {reason.Explanation}"
            : "others: rarer reasons, or those of a newer agent; its log names them";

    private static string List<T>(IReadOnlyDictionary<string, T> counts)
        where T : IComparable<T> =>
        string.Join(", ", counts.OrderByDescending(count => count.Value).Select(count => $"{count.Key} {count.Value}"));
}
