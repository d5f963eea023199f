using System.Text;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Decoding;
using FlameEdge.Telemetry.Payloads.Sparkplug;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads sensor messages. For any input, it returns samples and counts what could not be read.</summary>
/// <remarks>Not thread-safe, because it keeps state from earlier messages.</remarks>
internal sealed class PayloadReader
{
    /// <summary>Larger messages are dropped unread. The longest burst of three axes fits, with all digits of its numbers.</summary>
    public const int LargestBytes = 6 << 20;

    /// <summary>The maximum number of samples in one message. Further samples are dropped.</summary>
    public const int MaxSamples = WindowChecks.MaximumSamples;

    /// <summary>The error text for a message with too many samples.</summary>
    public static readonly string TooManySamples = $"a message holds more than {MaxSamples} samples; send them in several messages";

    private readonly TelemetrySettings _settings;
    private readonly SampleMaker _maker;
    private readonly IPayloadFormat _format;
    private readonly ValuePayload?[] _values;
    private readonly ValuePayload? _only;

    public PayloadReader(TelemetrySettings settings)
    {
        _settings = settings;
        Fields = [.. settings.NumberFields];
        _maker = new(settings, [.. settings.ReadFields.Select(field => settings.Topics.ContainsKey(field) ? null : field)]);
        _values = [.. settings.ReadFields.Select(OwnReaderOf)];
        _format = settings.Format switch
        {
            "csv" => new CsvPayload(settings, _maker),
            "influx" => new InfluxPayload(settings, _maker),
            "sparkplug" => new SparkplugPayload(settings, _maker),
            _ when SampleBytes.AreWholeMessages(settings) => new BytesPayload(_maker),
            _ => new JsonPayload(settings, _maker),
        };
        var needsNames = settings.TimeField is not null || settings.ClassField is not null || settings.DeviceFields.Count > 0;
        _only =
            _format is JsonPayload && _maker is { Fields: [{ } field], Packings: [null], Bursts: null } && !needsNames
                ? new(settings, field, isAlone: true, StatesAt(0), _maker.Marks)
                : null;
    }

    /// <summary>The fields that are read: first those for features, then those that only labels and rules need.</summary>
    public IReadOnlyList<string> Fields { get; }

    /// <summary>The states that were read. The caller clears them before each message.</summary>
    public MessageStates States => _maker.States;

    /// <inheritdoc cref="SampleMaker.Units"/>
    public TimeUnits Units => _maker.Units;

    /// <summary>Joins the parts of bursts; null without the key <c>burst</c>. The caller begins each message with it.</summary>
    public BurstJoiner? Bursts => _maker.Bursts;

    /// <summary>The nodes and devices of Sparkplug; null in other formats.</summary>
    public SparkplugSenders? Senders => (_format as SparkplugPayload)?.Senders;

    /// <summary>The samples of a message on the topics that the fields share. A field that has a topic of its own is absent.</summary>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var samples = _format is SparkplugPayload or BytesPayload ? _format.Read(topic, payload, faults) : ReadText(topic, payload, faults);
        if (samples.Count > 0 || !faults.HasAny)
        {
            return samples;
        }

        if (_format is not BytesPayload && OtherFormat.Advice(_settings.Format, topic, payload) is { } advice)
        {
            faults.Replace(advice);
        }

        // The topic of an unreadable message still identifies its device.
        if (faults.WithoutSamples.Count == 0 && _settings.DeviceFields.Count == 0)
        {
            faults.WithoutSamples.Add((_maker.Devices.Of(topic), default));
        }

        return samples;
    }

    /// <summary>Reads the value on a field's own topic. Returns NaN for a missing value, and null if the payload is not a value.</summary>
    public double? ReadValue(int field, ReadOnlySpan<byte> payload, PayloadFaults faults) =>
        TryFit(ref payload, faults) && _values[field] is { } own ? ValueIn(own, Fields[field], payload, faults) : null;

    /// <summary>Reads a message on the own topic of a state into <see cref="States"/>.</summary>
    /// <param name="state">The place in <c>states</c>.</param>
    public void ReadState(int state, string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var field = States.First + state;
        if (TryFit(ref payload, faults) && _values[field]?.Read(payload) is { } code)
        {
            var reading = new Reading(_values.Length);
            reading.Values[field] = [code];
            States.TakeFrom(reading, _maker.Devices.Of(topic));
        }
    }

    private MessageStates? StatesAt(int field) => States.Has(field) ? States : null;

    private ValuePayload? OwnReaderOf(string field, int place) =>
        _settings.Topics.TryGetValue(field, out var topic)
            ? new(
                _settings,
                field,
                isAlone: _settings.Topics.Values.Append(_settings.Filter).Count(other => other == topic) == 1,
                StatesAt(place),
                _maker.Marks
            )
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

        // A single value needs no field name.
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

    /// <summary>Counts a fault and returns false if a message is too large.</summary>
    public static bool HasFitSize(ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        if (payload.Length > LargestBytes)
        {
            faults.Add(string.Empty, static () => $"a message is larger than {LargestBytes >> 20} MiB; send it in parts");
        }

        return payload.Length <= LargestBytes;
    }

    /// <summary>Trims a text message, and converts CBOR to JSON. Returns false if it is empty or too large.</summary>
    /// <remarks>C programs may send the terminating zero byte, and editors add a byte-order mark.</remarks>
    public static bool TryFit(ref ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        if (!HasFitSize(payload, faults))
        {
            return false;
        }

        if (CborText.MayBe(payload) && CborText.ToJson(payload) is { } json)
        {
            payload = json;
            return true;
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

    // Python and C programs write NaN for a missing number, which is invalid JSON. It is replaced by an empty string and a space, which
    // mean the same and have the same length.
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

                // The C library of Linux also writes -nan.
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
