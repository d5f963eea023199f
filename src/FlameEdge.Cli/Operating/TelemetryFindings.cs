using FlameEdge.Agent;
using FlameEdge.Control.Fleet;

namespace FlameEdge.Cli.Operating;

/// <summary>What agents have collected from sensors, in lines of <c>doctor</c>: datasets that nothing can be learned from come first.</summary>
internal static class TelemetryFindings
{
    private const int MostLines = 20;

    /// <summary>A line for each dataset, and one that adds up those beyond twenty; none where nothing is collected.</summary>
    public static IEnumerable<Finding> Of(IEnumerable<AgentBirth> agents)
    {
        var datasets = agents
            .SelectMany(agent => (agent.Telemetry ?? new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal)).Select(entry => (Agent: agent.Agent, Name: entry.Key, Figures: entry.Value)))
            .OrderBy(dataset => IsWell(dataset.Figures)).ThenByDescending(dataset => dataset.Figures.Dropped.Values.Sum()).ThenBy(dataset => dataset.Agent, StringComparer.Ordinal).ThenBy(dataset => dataset.Name, StringComparer.Ordinal)
            .ToList();
        foreach (var (agent, name, figures) in datasets.Take(MostLines))
        {
            yield return new(IsWell(figures), $"telemetry {name} on {agent}", Words(figures, agent), IsWell(figures) ? ExitCode.Ok : ExitCode.BadData);
        }

        if (datasets.Count > MostLines)
        {
            var rest = datasets[MostLines..];
            yield return new(rest.TrueForAll(dataset => IsWell(dataset.Figures)), "telemetry", $"{rest.Count} more datasets with {rest.Sum(dataset => dataset.Figures.Rows.Values.Sum(count => (long)count))} rows; `flame-edge fleet show AGENT` has their figures", ExitCode.BadData);
        }
    }

    // Sensors may be silent for good reasons. Messages that bring nothing are a mistake, even where earlier rows are on board.
    private static bool IsWell(TelemetryFigures figures) =>
        figures.Fault is null && (figures.Dropped.Count == 0 || figures.Messages == 0 || BringsRows(figures));

    private static bool BringsRows(TelemetryFigures figures) =>
        (figures.Windows ?? figures.Rows.Values.Sum()) > 0 && figures.Dropped.Values.Sum() < figures.Messages;

    private static string Words(TelemetryFigures figures, string agent)
    {
        var rows = figures.Windows is { } windows ? $"{windows} windows" : figures.Rows.Count == 0 ? "no rows" : $"{figures.Rows.Values.Sum()} rows ({List(figures.Rows)})";
        var dropped = figures.Dropped.Count == 0 ? string.Empty : $"; dropped: {List(figures.Dropped)}";
        var remedy = (IsWell(figures), figures.Messages) switch
        {
            _ when figures.Fault is { } fault => $"; {fault}",
            (false, _) => $"; the log of {agent} shows what came and how to correct it",
            (_, 0) => "; no message since the agent's start: check the topic and that the sensors send",
            _ => string.Empty,
        };
        return $"{rows} of {figures.Messages} messages{dropped}{remedy}";
    }

    private static string List<T>(IReadOnlyDictionary<string, T> counts)
        where T : IComparable<T> => string.Join(", ", counts.OrderByDescending(count => count.Value).Select(count => $"{count.Key} {count.Value}"));
}
