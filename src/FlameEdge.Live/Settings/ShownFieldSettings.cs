using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Live.Settings;

/// <summary>How people see a field or a state. Topics and stored names keep the field's own name.</summary>
public sealed class ShownFieldSettings
{
    /// <summary>The name to show: at most 60 characters.</summary>
    public string? Name { get; set; }

    /// <summary>The unit, such as <c>kW</c>: at most 16 characters.</summary>
    public string? Unit { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
