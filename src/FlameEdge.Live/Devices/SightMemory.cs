using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>Records which values of a device are missing, and for how long. Older agents stored none of this.</summary>
internal sealed record SightMemory
{
    /// <summary>How long the agent has listened since the last value, even if that is not an alarm yet.</summary>
    public double QuietSeconds { get; init; }

    /// <summary>True if this silence has passed its limit, or the device is offline.</summary>
    public bool IsSilent { get; init; }

    /// <summary>True if messages without values have arrived since the last value.</summary>
    public bool IsSending { get; init; }

    /// <summary>True if the device has reported that it is offline.</summary>
    public bool IsOffline { get; init; }

    /// <summary>True if the device has last reported that it is online.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsOnline { get; init; }

    /// <summary>True if the device goes offline between its readings.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Sleeps { get; init; }

    /// <summary>Fields that were in no message for a day; null for none.</summary>
    public string[]? Stale { get; init; }

    /// <summary>Fields that have ever had a value.</summary>
    public string[]? Valued { get; init; }

    /// <summary>How long fields have come without a value; null for none.</summary>
    public Dictionary<string, double>? MissingSeconds { get; init; }

    /// <summary>The missing fields that have passed the limit; null for none.</summary>
    public string[]? Blind { get; init; }

    /// <summary>The state of the alarm; null while there is none.</summary>
    public HeldMemory? Held { get; init; }
}
