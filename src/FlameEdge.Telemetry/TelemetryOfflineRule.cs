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

    /// <summary>Up to 7 further reports about the device, each with <c>topic</c>, <c>field</c> and <c>is</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public List<TelemetryOfflineRule>? Others { get; set; }

    /// <summary>The device is online while <c>all</c> its reports say so, or <c>any</c>. By default the <c>latest</c> counts.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Mode { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
