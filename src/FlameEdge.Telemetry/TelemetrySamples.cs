using FlameEdge.Telemetry.Media;

namespace FlameEdge.Telemetry;

/// <summary>Samples that one device took one after the other, all under one label.</summary>
/// <param name="TimeSeconds">When the first was taken, by the sensor's clock; null if the message has no time.</param>
/// <param name="Fields">[fields][samples], all of the same length; NaN if a value is missing.</param>
/// <param name="Label">The text of the message's label field; null if it has none.</param>
internal sealed record TelemetrySamples(double? TimeSeconds, double[][] Fields, string? Label = null)
{
    /// <summary>The device's full name if it depends on the message's content; null if the topic is enough.</summary>
    public string? Device { get; init; }

    /// <summary>The fields that were not in the message, and are NaN for that reason: [fields]. Null if it had all.</summary>
    public bool[]? Absent { get; init; }

    /// <summary>True if the sender marks them as past values. They can give rows, but no monitor receives them.</summary>
    public bool IsHistorical { get; init; }

    /// <summary>The picture or clip that the only sample stands for; null in other formats.</summary>
    public MediaMessage? Media { get; init; }

    /// <summary>The number of samples per field.</summary>
    public int Count => Fields[0].Length;
}
