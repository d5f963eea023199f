using System.Text.Json.Serialization;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>The message that means that a device is offline.</summary>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record OfflineReport
{
    /// <summary>Its topic.</summary>
    public string Topic { get; set; } = string.Empty;

    /// <summary>The path of the value in JSON; null for the whole message.</summary>
    public string? Field { get; set; }

    /// <summary>The values that mean offline; empty for the usual words.</summary>
    public string[] Is { get; set; } = [];

    /// <summary>Further reports about the device, such as those of its bridge.</summary>
    [JsonIgnore]
    public OfflineReport[] Others { get; init; } = [];

    /// <inheritdoc cref="Models.Telemetry.TelemetryOfflineRule.Mode"/>
    [JsonIgnore]
    public string? Mode { get; init; }

    /// <summary>True if the device is offline only while all its reports say so.</summary>
    [JsonIgnore]
    public bool NeedsAll => Mode == "any" && Others.Length > 0;

    /// <summary>True if its sender declares the values in a form that cannot be read.</summary>
    [JsonIgnore]
    public bool IsUnread { get; init; }
}
