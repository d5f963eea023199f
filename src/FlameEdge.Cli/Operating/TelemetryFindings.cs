using FlameEdge.Agent;
using FlameEdge.Control.Fleet;
using FlameEdge.Telemetry;

namespace FlameEdge.Cli.Operating;

/// <summary>
/// The lines of <c>doctor</c> about the telemetry that agents collected. Datasets that cannot be learned from come first.
/// </summary>
internal static class TelemetryFindings
{
    private const int MaxLines = 20;

    // Released agents do not report that they are still filling their first window. So a dataset may have no row until this many messages
    // have arrived.
    private const int ManyMessages = 100;

    // The first windows of a counter, and those before the first label, give no row. That is not a fault.
    private const int FewMessages = 20;

    /// <summary>
    /// A line for each of the first twenty datasets, and one line that sums up the rest. No line if no telemetry is collected.
    /// </summary>
    public static IEnumerable<Finding> Of(IEnumerable<AgentBirth> agents)
    {
        var datasets = agents
            .SelectMany(agent =>
                (agent.Telemetry ?? new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal)).Select(entry =>
                    (Agent: agent.Agent, Name: entry.Key, Figures: entry.Value)
                )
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

    private static bool IsWell(TelemetryFigures figures) =>
        figures.Fault is null
        && OwnMessages(figures) > 0
        && !DropsMost(figures)
        && !LacksRows(figures)
        && Dropped(figures, static reason => reason == DropReason.Failed) == 0;

    // Repeated retained messages are dropped without being counted as messages.
    private static long OwnMessages(TelemetryFigures figures) =>
        figures.Messages - Dropped(figures, static reason => reason == DropReason.OtherDevice);

    // Agents that report their recent losses also report a full dataset as a fault. For released agents, all drops since their start count.
    private static bool DropsMost(TelemetryFigures figures) =>
        figures.DroppedPercent is { } percent
            ? percent > 50
                || 2 * Dropped(figures, static reason => reason?.Kind == DropKind.Window) > Math.Max(FewMessages, OwnMessages(figures))
            : 2 * Dropped(figures, static reason => reason?.Kind != DropKind.Harmless) > OwnMessages(figures)
                || Dropped(figures, static reason => reason == DropReason.TooManyDevices) > 0;

    private static bool LacksRows(TelemetryFigures figures) =>
        (figures.Windows ?? figures.Rows.Values.Sum()) == 0
        && figures.Waiting is null
        && (OwnMessages(figures) >= ManyMessages || Dropped(figures, static reason => reason?.Kind != DropKind.Harmless) > 0);

    private static long Dropped(TelemetryFigures figures, Func<DropReason?, bool> counts) =>
        figures.Dropped.Where(drop => counts(DropReason.Of(drop.Key))).Sum(static drop => drop.Value);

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
