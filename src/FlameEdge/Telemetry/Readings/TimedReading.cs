using System.IO.Hashing;
using System.Runtime.InteropServices;

namespace FlameEdge.Telemetry.Readings;

/// <summary>Samples on their way from a message to a window.</summary>
/// <param name="samples">What was read. Later steps change its values in place.</param>
/// <param name="topic">Where they came.</param>
/// <param name="arrival">When they came, in seconds on the agent's steady clock.</param>
internal sealed class TimedReading(TelemetrySamples samples, string topic, double arrival)
{
    private ulong? _hash;

    public TelemetrySamples Samples => samples;

    public string Topic => topic;

    public double Arrival => arrival;

    /// <summary>The time of the first sample: that of the message, corrected for a clock that was set back, else the arrival.</summary>
    public double Seconds { get; set; } = samples.TimeSeconds ?? arrival;

    /// <summary>How many newer readings of its device were used before it. 0 for a reading that is in time.</summary>
    public int Behind { get; set; }

    /// <summary>True for the first reading after the device's clock went far back: nothing before it is its past.</summary>
    public bool IsNewStretch { get; set; }

    /// <summary>The same for the same values and label, as they were at the first call.</summary>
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
