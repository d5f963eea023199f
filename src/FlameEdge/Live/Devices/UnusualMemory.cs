using System.Text.Json.Serialization;
using FlameEdge.Live.Detecting;

namespace FlameEdge.Live.Devices;

/// <summary>How unusual a device was when an agent stopped.</summary>
/// <param name="Held">The state of the alarm; null while there is none and none is coming.</param>
/// <param name="Window">Its last window; null for none. NaN stands for a missing value.</param>
/// <param name="Time">When that window came.</param>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record UnusualMemory(HeldMemory? Held = null, float[]? Window = null, DateTimeOffset? Time = null);
