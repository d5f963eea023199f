using System.Text;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>Reads messages of sensors. Whatever the bytes, the answer is samples and a count of what could not be read.</summary>
internal sealed class PayloadReader
{
    /// <summary>Larger messages are dropped unread.</summary>
    public const int LargestBytes = 64 << 10;

    /// <summary>Samples of one message; what follows them is dropped.</summary>
    public const int MostSamples = 4096;

    private readonly JsonPayload? json;
    private readonly CsvPayload? csv;
    private readonly ValuePayload?[] values;
    private readonly ValuePayload? only;

    public PayloadReader(TelemetrySettings settings)
    {
        Fields = [.. settings.NumberFields];
        values = [.. Fields.Select(field => settings.Topics.ContainsKey(field) ? new ValuePayload(field) : null)];
        string?[] shared = [.. Fields.Select(field => settings.Topics.ContainsKey(field) ? null : field)];
        json = settings.Format == "csv" ? null : new(settings, shared);
        csv = settings.Format == "csv" ? new(settings, shared) : null;
        only = csv is null && shared is [{ } field] && settings.TimeField is null && settings.ClassField is null ? new(field) : null;
    }

    /// <summary>What is read, the channels first and then what only labels and rules need.</summary>
    public IReadOnlyList<string> Fields { get; }

    /// <summary>The samples of a message on the topics that the fields share; NaN stands for a field that has a topic of its own.</summary>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        if (!TryFit(ref payload, faults))
        {
            return [];
        }

        // One value alone needs no name.
        if (only is not null && payload[0] is not ((byte)'{' or (byte)'['))
        {
            return ValueIn(only, string.Empty, payload, faults) is { } value && !double.IsNaN(value) ? [new(null, [[value]])] : [];
        }

        return csv?.Read(payload, faults) ?? json!.Read(payload, faults); // not null: it is one of the two
    }

    /// <summary>The value on a field's own topic: NaN for a missing one, null for none.</summary>
    public double? ReadValue(int field, ReadOnlySpan<byte> payload, PayloadFaults faults) =>
        TryFit(ref payload, faults) && values[field] is { } own ? ValueIn(own, Fields[field], payload, faults) : null;

    private static double? ValueIn(ValuePayload reader, string field, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var value = reader.Read(payload);
        if (value is null)
        {
            var why = reader.Fault(payload);
            faults.Add(field, () => why);
        }

        return value;
    }

    // Programs in C send the zero at the end of their text, and editors a byte-order mark.
    private static bool TryFit(ref ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        if (payload.Length > LargestBytes)
        {
            faults.Add(string.Empty, static () => $"a message is larger than {LargestBytes >> 10} KiB; send it in parts");
            return false;
        }

        payload = (payload.StartsWith(Encoding.UTF8.Preamble) ? payload[Encoding.UTF8.Preamble.Length..] : payload).Trim(" \t\r\n\0"u8);
        if (payload.Length == 0)
        {
            faults.Add(string.Empty, static () => "a message is empty");
            return false;
        }

        payload = payload[0] is (byte)'{' or (byte)'[' ? WithoutNaN(payload) : payload;
        return true;
    }

    // Programs in Python and C write NaN for a missing number, which JSON has no word for. An empty text means the same and is as long with a blank.
    private static ReadOnlySpan<byte> WithoutNaN(ReadOnlySpan<byte> json)
    {
        if (json.IndexOf("NaN"u8) < 0 && json.IndexOf("nan"u8) < 0)
        {
            return json;
        }

        var written = json.ToArray();
        var isText = false;
        for (var at = 0; at < written.Length; at++)
        {
            if (written[at] == (byte)'"')
            {
                isText = !isText;
            }
            else if (written[at] == (byte)'\\')
            {
                at++;
            }
            else if (!isText && (json[at..].StartsWith("NaN"u8) || json[at..].StartsWith("nan"u8)))
            {
                "\"\" "u8.CopyTo(written.AsSpan(at));
                at += 2;
            }
        }

        return written;
    }
}
