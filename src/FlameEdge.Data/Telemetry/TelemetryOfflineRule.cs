using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Models.Telemetry;

/// <summary>The message with which a gateway reports that one of its devices is offline.</summary>
public sealed class TelemetryOfflineRule
{
    /// <summary>The topic of the report.</summary>
    public string Topic { get; set; } = string.Empty;

    /// <summary>The path of the value in a JSON report. Without it, the whole message is the value.</summary>
    public string? Field { get; set; }

    /// <summary>The values that mean offline, such as <c>["bad"]</c>.</summary>
    public List<string> Is { get; set; } = [];

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
