using System.Globalization;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Agent.Configuration;

/// <summary>Lists the errors under <c>telemetry</c> and <c>monitors</c>, each once and with its location.</summary>
internal static class ItemFaults
{
    /// <summary>One message for each error, such as <c>agent.json:7:19: telemetry[0].format: it must be json, …</c>.</summary>
    public static IEnumerable<string> Of(AgentSettings settings, IReadOnlyDictionary<string, ConfigValue> values)
    {
        // An error in a dataset is not reported again for its monitor.
        var written = (values.GetValueOrDefault("telemetry")?.Node as SpecSequence)?.Items ?? [];
        string[] datasets = [.. written.Select(static item => ((item as SpecMapping)?["name"] as SpecScalar)?.Text).OfType<string>()];
        return settings
            .Telemetry.Refused.Select(static item => (item.Key, item.Why))
            .Concat(settings.Monitors.Fitting(settings.Telemetry.Sources).For(datasets).Refused.Select(static item => (item.Key, item.Why)))
            .Select(item => PlaceOf(item.Key, values) is { } place ? $"{place}: {item.Key}: {item.Why}" : $"{item.Key}: {item.Why}");
    }

    // The location of the key, or of its nearest parent that exists in the text.
    private static string? PlaceOf(string key, IReadOnlyDictionary<string, ConfigValue> values)
    {
        var steps = key.Split(['.', '[', ']'], StringSplitOptions.RemoveEmptyEntries);
        if (values.GetValueOrDefault(steps[0]) is not { } list)
        {
            return null;
        }

        var node = list.Node;
        var place = list.Place;
        foreach (var step in steps.Skip(1))
        {
            if (Below(node, step) is not { } below)
            {
                break;
            }

            node = below;
            if (below.Position.Line > 0)
            {
                place = below.Position.ToString();
            }
        }

        return place;
    }

    private static SpecNode? Below(SpecNode node, string step) =>
        node switch
        {
            SpecMapping mapping => mapping[step],
            SpecSequence list when int.TryParse(step, CultureInfo.InvariantCulture, out var index) => list.Items.ElementAtOrDefault(index),
            _ => null,
        };
}
