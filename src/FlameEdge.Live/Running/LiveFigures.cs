using FlameEdge.Live.Devices;

namespace FlameEdge.Hosting.Monitoring;

/// <summary>The numbers of devices, alarms and windows of an agent's monitors.</summary>
/// <param name="Devices">Number of devices by condition: <c>normal</c>, <c>alarm</c>, <c>silent</c> or <c>paused</c>.</param>
/// <param name="Alarms">Number of devices with an alarm, by its kind.</param>
/// <param name="Windows">Windows since the monitors began, by dataset.</param>
internal sealed record LiveFigures(
    IReadOnlyDictionary<string, int> Devices,
    IReadOnlyDictionary<string, int> Alarms,
    IReadOnlyDictionary<string, long> Windows
)
{
    /// <summary>Number of open incidents by state.</summary>
    internal IReadOnlyDictionary<string, int> Incidents { get; init; } = new Dictionary<string, int>(StringComparer.Ordinal);

    /// <summary>A description of the devices that cannot be seen, by dataset. Datasets without such devices are left out.</summary>
    internal IReadOnlyDictionary<string, string> Blind { get; init; } = new Dictionary<string, string>(StringComparer.Ordinal);

    /// <summary>The sum over monitors; null without any.</summary>
    internal static LiveFigures? Of(IReadOnlyList<DatasetMonitor> monitors)
    {
        if (monitors.Count == 0)
        {
            return null;
        }

        var counts = monitors.Select(static monitor => monitor.Overview.Count()).ToList();
        return new(
            Sum(counts.SelectMany(static count => count.Devices)),
            Sum(counts.SelectMany(static count => count.Alarms)),
            monitors.ToDictionary(static monitor => monitor.Terms.Dataset, static monitor => monitor.Windows, StringComparer.Ordinal)
        )
        {
            Incidents = Sum(monitors.SelectMany(static monitor => monitor.Overview.CountIncidents())),
            Blind = monitors
                .Select(static monitor => (monitor.Terms.Dataset, Text: monitor.Overview.Blind))
                .Where(static one => one.Text is not null)
                // Null texts are filtered out above.
                .ToDictionary(static one => one.Dataset, static one => one.Text!, StringComparer.Ordinal),
        };
    }

    private static Dictionary<string, int> Sum(IEnumerable<KeyValuePair<string, int>> counts) =>
        counts
            .GroupBy(static count => count.Key, static count => count.Value, StringComparer.Ordinal)
            .ToDictionary(static one => one.Key, static one => one.Sum(), StringComparer.Ordinal);
}
