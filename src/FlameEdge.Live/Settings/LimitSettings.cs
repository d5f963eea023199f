using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Live.Settings;

/// <summary>A fixed limit for the readings of one field. Write <c>above</c>, <c>below</c> or both.</summary>
public sealed class LimitSettings
{
    /// <summary>One of the dataset's <c>fields</c>.</summary>
    public string Field { get; set; } = string.Empty;

    /// <summary>A higher reading raises an alarm at once.</summary>
    public double? Above { get; set; }

    /// <summary>A lower reading raises an alarm at once.</summary>
    public double? Below { get; set; }

    /// <summary>Unknown keys; they are refused.</summary>
    [JsonExtensionData]
    public Dictionary<string, JsonElement>? Unknown { get; set; }
}
