using System.Text.Json;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Reads descriptions that have a topic for each attribute: those of Homie, and of Home Assistant's state stream.</summary>
internal static class TopicAttributes
{
    /// <summary>True for the last level of such a topic.</summary>
    public static bool IsOne(string level) =>
        level is "$name" or "$unit" or "$settable" or "unit_of_measurement" or "friendly_name" or "device_class";

    /// <summary>What one attribute says.</summary>
    /// <param name="owner">The topic without the attribute's level.</param>
    public static IEnumerable<FieldDescription> Of(string owner, string attribute, string text)
    {
        var value = new FieldDescription(owner, string.Empty);
        var state = new FieldDescription($"{owner}/state", string.Empty);
        var isBinary = owner.Contains("/binary_sensor/", StringComparison.Ordinal);
        return attribute switch
        {
            // The owner of a name is a property or a device. Only a device has a $state.
            "$name" => [value with { Name = text }, new($"{owner}/$state", string.Empty) { Device = text }],
            "$unit" => [value with { Unit = text }],
            "$settable" when text == "true" => [value with { Role = FieldRole.Setting }],
            "unit_of_measurement" => [state with { Unit = text }],
            "friendly_name" => [state with { Device = text }],
            "device_class" when isBinary =>
            [
                state with
                {
                    Role = FieldRole.State,
                    Rule = HomeAssistantDiscovery.FaultsOf(text, new(["on"])),
                },
            ],
            _ => [],
        };
    }

    /// <summary>What the <c>$description</c> of Homie 5 says.</summary>
    /// <param name="device">The topic of its device.</param>
    public static IEnumerable<FieldDescription> OfHomie(string device, JsonElement? description) =>
        from node in description.Member("nodes").Members()
        from property in node.Value.Member("properties").Members()
        select new FieldDescription($"{device}/{node.Key}/{property.Key}", string.Empty)
        {
            Name = property.Value.Text("name"),
            Unit = property.Value.Text("unit"),
            Device = description.Text("name"),
            Role = property.Value.Text("settable") == "true" ? FieldRole.Setting : FieldRole.Unknown,
        };
}
