using FlameEdge.Control.Fleet;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>Replaces rejected configuration values with their last accepted values.</summary>
internal static class LastGoodValues
{
    private const string Telemetry = "telemetry";
    private const string Monitors = "monitors";

    /// <summary>Adds the values that <paramref name="last"/> has for the rejected keys. Returns the same layer if there are none.</summary>
    /// <param name="layer">The accepted values of the new text.</param>
    /// <param name="refused">The rejected keys.</param>
    /// <param name="last">The accepted values of the previous text.</param>
    public static ConfigLayer Fill(ConfigLayer layer, IEnumerable<RefusedKey> refused, ConfigLayer last)
    {
        var keys = refused.Select(key => key.Key).ToHashSet(StringComparer.Ordinal);
        var kept = last.Values.Where(value => keys.Contains(value.Key)).ToList();
        if (
            !keys.Contains(Telemetry)
            && layer.Values.GetValueOrDefault(Telemetry) is { Node: SpecSequence now } value
            && last.Values.GetValueOrDefault(Telemetry)?.Node is SpecSequence before
            && Sensors(now, keys, before) is { } sensors
        )
        {
            kept.Add(new(Telemetry, value with { Node = sensors }));
        }

        return kept.Count == 0 ? layer : layer.With(kept);
    }

    /// <summary>True if a mistake would stop a running monitor whose dataset and monitor are both still written.</summary>
    public static bool StopsMonitor(AgentConfiguration next, AgentConfiguration last) =>
        WatchedBy(last)
            .Except(WatchedBy(next))
            .Any(name => next.Items.Contains($"{Monitors}.{name}") && next.Items.Contains($"{Telemetry}.{name}"));

    /// <summary>Replaces all keys of sensors and monitors by the last accepted ones. The rules of a monitor must fit its dataset.</summary>
    public static ConfigLayer WithLastMonitors(ConfigLayer layer, ConfigLayer last) =>
        layer.Without(layer.Values.Keys.Where(IsOfSensors)).With(last.Values.Where(static value => IsOfSensors(value.Key)));

    private static bool IsOfSensors(string path) => (ItemKey.Of(path)?.List ?? path) is Telemetry or Monitors;

    private static IEnumerable<string> WatchedBy(AgentConfiguration one) =>
        one.Settings.Watched.Monitors.Select(static monitor => monitor.Dataset);

    // Replaces each rejected sensor with the previous sensor of the same name. Otherwise uses the previous sensor at the same index, if the
    // new list no longer has its name. Returns null if nothing changes.
    private static SpecSequence? Sensors(SpecSequence now, HashSet<string> refused, SpecSequence before)
    {
        var names = now.Items.Select(NameOf).ToHashSet(StringComparer.Ordinal);
        var good = TelemetryReading.Read(before).Sources.Select(source => source.Name).ToHashSet(StringComparer.Ordinal);
        var items = now.Items.ToList();
        var taken = items.Where((_, index) => !IsRefused(index)).Select(NameOf).ToHashSet(StringComparer.Ordinal);
        for (var index = 0; index < items.Count; index++)
        {
            if (
                IsRefused(index)
                && (before.Items.FirstOrDefault(item => NameOf(item) is { } name && name == NameOf(items[index])) ?? AtSamePlace(index))
                    is { } kept
                && NameOf(kept) is { } keptName
                && good.Contains(keptName)
                && taken.Add(keptName)
            )
            {
                items[index] = kept;
            }
        }

        return items.SequenceEqual(now.Items) ? null : new(now.Position, items);

        bool IsRefused(int index) => refused.Any(key => key.StartsWith($"{Telemetry}[{index}]", StringComparison.Ordinal));

        SpecNode? AtSamePlace(int index) =>
            index < before.Items.Count && !names.Contains(NameOf(before.Items[index])) ? before.Items[index] : null;
    }

    private static string? NameOf(SpecNode item) => (item as SpecMapping)?["name"] is SpecScalar name ? name.Text : null;
}
