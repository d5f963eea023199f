namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads messages that are only the bytes of samples.</summary>
internal sealed class BytesPayload(SampleMaker maker) : IPayloadFormat
{
    /// <inheritdoc/>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        if (!PayloadReader.HasFitSize(payload, faults))
        {
            return [];
        }

        var bytes = payload.ToArray();
        var reading = new Reading(maker.Fields.Length);
        for (var field = 0; field < maker.Fields.Length; field++)
        {
            if (maker.Packings[field] is not null)
            {
                reading.Pack(field, bytes);
            }
        }

        return maker.Make(topic, reading, static () => [], faults) is { } found ? [found] : [];
    }
}
