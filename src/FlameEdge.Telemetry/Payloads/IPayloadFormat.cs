namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads the messages of one dataset in one format. Not thread-safe.</summary>
internal interface IPayloadFormat
{
    /// <summary>Returns the samples that can be read. Unreadable parts are counted in <paramref name="faults"/>.</summary>
    IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults);
}
