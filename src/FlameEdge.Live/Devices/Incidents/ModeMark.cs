using System.Text.Json.Serialization;

namespace FlameEdge.Live.Devices.Incidents;

/// <summary>The mode in which a cause began, and what the machine has done since it last showed the cause.</summary>
/// <param name="Window">A window of the cause's start; empty if the device had none. NaN marks a value that does not count.</param>
/// <param name="States">The states of that time that name a mode; null for none.</param>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record ModeMark(float[] Window, Dictionary<string, string>? States)
{
    /// <summary>How long the machine has been in other modes, in seconds; null while it is in this one.</summary>
    public double? AwaySeconds { get; init; }

    /// <summary>The longest such time, in seconds.</summary>
    public double LongestAwaySeconds { get; init; }

    /// <summary>How long it has been sound in this mode, in seconds.</summary>
    public double BackSeconds { get; init; }

    /// <summary>Since when the cause rests; null while its source finds it.</summary>
    public DateTimeOffset? RestsSince { get; init; }
}
