using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>Finds the name of the device that a topic belongs to.</summary>
internal sealed class DeviceNames(TelemetrySettings settings)
{
    /// <summary>The name; empty where all messages are of one device.</summary>
    public string Of(string topic) =>
        settings.DeviceLevel is { } level && topic.Split('/') is var levels && level < levels.Length ? levels[level] : string.Empty;
}
