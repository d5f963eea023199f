using System.Globalization;

namespace FlameEdge.Mqtt.Direct;

/// <summary>Reads the ports on which an agent may listen.</summary>
internal static class PortRange
{
    /// <summary>The accepted texts, for error messages.</summary>
    public const string Form = "a port from 1 to 65535, or a range such as 47000-47009";

    /// <summary>Returns the first and the last port; null if the text does not have <see cref="Form"/>.</summary>
    public static (int First, int Last)? Read(string? text) =>
        text?.Split('-') is { Length: 1 or 2 } ends
        && ushort.TryParse(ends[0], NumberStyles.None, CultureInfo.InvariantCulture, out var first)
        && ushort.TryParse(ends[^1], NumberStyles.None, CultureInfo.InvariantCulture, out var last)
        && first > 0
        && last >= first
            ? (first, last)
            : null;
}
