using System.Text;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads.Sparkplug;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads messages of sensors. Whatever the bytes, the answer is samples and a count of what could not be read.</summary>
/// <remarks>Not thread-safe: it remembers what earlier messages had.</remarks>
internal sealed class PayloadReader
{
    /// <summary>Larger messages of text are dropped unread.</summary>
    public const int LargestBytes = 64 << 10;

    /// <summary>Samples of one message; what follows them is dropped.</summary>
    public const int MostSamples = 4096;

    /// <summary>Explains a message with more.</summary>
    public static readonly string TooManySamples = $"a message holds more than {MostSamples} samples; send them in several messages";

    private readonly TelemetrySettings _settings;
    private readonly SampleMaker _maker;
    private readonly IPayloadFormat _format;
    private readonly ValuePayload?[] _values;
    private readonly ValuePayload? _only;

    public PayloadReader(TelemetrySettings settings)
    {
        _settings = settings;
        Fields = [.. settings.NumberFields];
        _values = [.. Fields.Select(OwnReaderOf)];
        _maker = new(settings, [.. Fields.Select(field => settings.Topics.ContainsKey(field) ? null : field)]);
        _format = settings.Format switch
        {
            "csv" => new CsvPayload(settings, _maker),
            "influx" => new InfluxPayload(settings, _maker),
            "sparkplug" => new SparkplugPayload(settings, _maker),
            _ => new JsonPayload(settings, _maker),
        };
        var needsNames = settings.TimeField is not null || settings.ClassField is not null || settings.DeviceFields.Count > 0;
        _only = _format is JsonPayload && _maker.Fields is [{ } field] && !needsNames ? new(field, isAlone: true) : null;
    }

    /// <summary>What is read, the channels first and then what only labels and rules need.</summary>
    public IReadOnlyList<string> Fields { get; }

    /// <inheritdoc cref="SampleMaker.Units"/>
    public TimeUnits Units => _maker.Units;

    /// <summary>The nodes and devices of Sparkplug; null in other formats.</summary>
    public SparkplugSenders? Senders => (_format as SparkplugPayload)?.Senders;

    /// <summary>The samples of a message on the topics that the fields share. A field that has a topic of its own is absent.</summary>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var samples = _format is SparkplugPayload ? _format.Read(topic, payload, faults) : ReadText(topic, payload, faults);
        if (samples.Count > 0 || !faults.HasAny)
        {
            return samples;
        }

        if (OtherFormat.Advice(_settings.Format, topic, payload) is { } advice)
        {
            faults.Replace(advice);
        }

        // What cannot be read at all still shows which device sends it.
        if (faults.WithoutSamples.Count == 0 && _settings.DeviceFields.Count == 0)
        {
            faults.WithoutSamples.Add((_maker.Devices.Of(topic), default));
        }

        return samples;
    }

    /// <summary>The value on a field's own topic: NaN for a missing one, null for none.</summary>
    public double? ReadValue(int field, ReadOnlySpan<byte> payload, PayloadFaults faults) =>
        TryFit(ref payload, faults) && _values[field] is { } own ? ValueIn(own, Fields[field], payload, faults) : null;

    private ValuePayload? OwnReaderOf(string field) =>
        _settings.Topics.TryGetValue(field, out var topic)
            ? new(field, isAlone: _settings.Topics.Values.Append(_settings.Filter).Count(other => other == topic) == 1)
            : null;

    private IReadOnlyList<TelemetrySamples> ReadText(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        if (!TryFit(ref payload, faults))
        {
            return [];
        }

        if (_only is null || payload[0] is (byte)'{' or (byte)'[')
        {
            return _format.Read(topic, payload, faults);
        }

        // One value alone needs no name.
        if (ValueIn(_only, string.Empty, payload, faults) is not { } value)
        {
            faults.WithoutSamples.Add((_maker.Devices.Of(topic), new(0, 1)));
            return [];
        }

        var reading = new Reading(1);
        reading.Values[0] = [value];
        return _maker.Make(topic, reading, static () => [], faults) is { } found ? [found] : [];
    }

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

    /// <summary>Trims a message of text. False if it is empty or too large.</summary>
    /// <remarks>Programs in C send the zero at the end of their text, and editors a byte-order mark.</remarks>
    public static bool TryFit(ref ReadOnlySpan<byte> payload, PayloadFaults faults)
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

        if (payload[0] is (byte)'{' or (byte)'[')
        {
            payload = WithoutNaN(payload);
        }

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

                // The C library of Linux writes a sign too.
                if (written[at - 1] == (byte)'-')
                {
                    written[at - 1] = (byte)' ';
                }

                at += 2;
            }
        }

        return written;
    }
}
