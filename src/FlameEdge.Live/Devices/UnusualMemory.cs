using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>How unusual a device was when an agent stopped.</summary>
/// <param name="Held">The state of the check that was on longest; null while there is no alarm and none is coming.</param>
/// <param name="Window">The last window; null for none. NaN marks a missing value.</param>
/// <param name="Time">When that window came.</param>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record UnusualMemory(HeldMemory? Held = null, float[]? Window = null, DateTimeOffset? Time = null)
{
    /// <summary>The state of each check. Older agents stored none; their <see cref="Held"/> is the state of <c>range</c>.</summary>
    public CheckMemory[]? Checks { get; init; }

    /// <summary>True if these checks were on when the values stopped.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSuspended { get; init; }

    /// <summary>True if people have confirmed the alarm, so that no check learns.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsConfirmed { get; init; }

    /// <summary>The last window's highest score as a part of its limit.</summary>
    public double? OfLimit { get; init; }

    /// <summary>The usual time between windows, in seconds; 0 if that is not known.</summary>
    public double StepSeconds { get; init; }
}
