using System.Globalization;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The text and the severity of a device's alarms.</summary>
internal static class AlarmWords
{
    /// <summary>The severity of what people should look at.</summary>
    public const string Warning = "warning";

    /// <summary>The severity of what people should act on.</summary>
    public const string Major = "major";

    /// <summary>The device has sent nothing for so long.</summary>
    public static (string Text, string Severity) Silent(TimeSpan lasted) => ($"silent for {TimeWords.Of(lasted)}", Major);

    /// <summary>
    /// The device has shown a class for so long. A class that only a neighbour knows is a warning until a label confirms it.
    /// </summary>
    public static (string Text, string Severity) Class(string name, TimeSpan lasted, Resemblance? resemblance) => resemblance is null
        ? ($"{name} for {TimeWords.Of(lasted)}", Major)
        : ($"looks like {name}, known from {resemblance.From}: {resemblance.Values}", Warning);

    /// <summary>The device has been unusual for so long. What a neighbour's model makes of it helps to find the cause.</summary>
    public static (string Text, string Severity) Unusual(TimeSpan lasted, IReadOnlyList<LiveReason> because, NeighbourHint? hint)
    {
        var reason = because is [var first, ..] ? $": {UsualWatch.Words(first)}" : string.Empty;
        var help = hint is null
            ? string.Empty
            : string.Create(CultureInfo.InvariantCulture, $"; {hint.From} knows this: {hint.Class}, {hint.Confidence:0.0}");
        return ($"unusual for {TimeWords.Of(lasted)}{reason}{help}", Warning);
    }
}
