using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace FlameEdge.Telemetry.Readings;

/// <summary>The samples of one message, with their times, before they enter a window.</summary>
/// <param name="samples">The samples. Later steps change their values in place.</param>
/// <param name="topic">The topic of the message.</param>
/// <param name="arrival">The arrival time, in seconds on the agent's monotonic clock.</param>
internal sealed class TimedReading(TelemetrySamples samples, string topic, double arrival)
{
    private ulong? _hash;

    public TelemetrySamples Samples => samples;

    public string Topic => topic;

    public double Arrival => arrival;

    /// <summary>
    /// The time of the first sample, corrected if the device's clock was set back. If the message has no time, the arrival time.
    /// </summary>
    public double Seconds { get; set; } = samples.TimeSeconds ?? arrival;

    /// <inheritdoc cref="Channels.TopicMessage.IsBacklog"/>
    public bool IsBacklog { get; init; }

    /// <summary>How many newer readings of its device were used before it. 0 for a reading that is in time.</summary>
    public int Behind { get; set; }

    /// <summary>True for the first reading after the device's clock went far back. Earlier readings do not count as its history.</summary>
    public bool IsNewStretch { get; set; }

    /// <summary>A hash of the values and the label, as they were at the first call.</summary>
    public ulong Hash => _hash ??= HashOf(samples);

    private static ulong HashOf(TelemetrySamples samples)
    {
        var hash = samples.Label is { } label ? XxHash3.HashToUInt64(MemoryMarshal.AsBytes(label.AsSpan())) : 0;
        foreach (var field in samples.Fields)
        {
            hash = XxHash3.HashToUInt64(MemoryMarshal.AsBytes(field.AsSpan()), (long)hash);
        }

        return hash;
    }
}
