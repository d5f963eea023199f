using System.Text;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Telemetry;

/// <summary>Reads JSON messages: an object, several objects one after the other (a line each), or an array of objects. A field holds one value, or an array of samples.</summary>
/// <param name="settings">What is read.</param>
/// <param name="fields">The fields in order; null for one that has a topic of its own.</param>
internal sealed class JsonPayload(TelemetrySettings settings, IReadOnlyList<string?> fields)
{
    private static readonly JsonReaderOptions Bounds = new() { MaxDepth = 16, AllowMultipleValues = true, AllowTrailingCommas = true };
    private readonly JsonPath?[] paths = [.. fields.Select(field => field is null ? null : new JsonPath(field))];
    private readonly JsonPath? time = settings.TimeField is { } name ? new(name) : null;
    private readonly JsonPath? label = settings.ClassField is { } name ? new(name) : null;

    /// <summary>The samples of all objects that can be read; the others are counted in <paramref name="faults"/>.</summary>
    public IReadOnlyList<TelemetrySamples> Read(ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var samples = new List<TelemetrySamples>();
        var reader = new Utf8JsonReader(payload, Bounds);
        var room = PayloadReader.MostSamples;
        try
        {
            while (reader.Read())
            {
                using var document = JsonDocument.ParseValue(ref reader);
                var root = document.RootElement;
                foreach (var item in root.ValueKind == JsonValueKind.Array && root.GetArrayLength() > 0 ? root.EnumerateArray().AsEnumerable() : [root])
                {
                    var found = ReadItem(item, faults);
                    room -= found?.Count ?? 1;
                    if (room < 0)
                    {
                        faults.Add(string.Empty, static () => $"a message holds more than {PayloadReader.MostSamples} samples; send them in several messages");
                        return samples;
                    }

                    samples.AddRange(found is null ? [] : [found]);
                }
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            // Invalid UTF-8 within a name surfaces as the second and third.
            var rest = ReceivedText.Quote(payload[(int)Math.Min(reader.BytesConsumed, payload.Length - 1)..]);
            faults.Add(string.Empty, () => $"a message is not JSON at {rest}; send an object such as {{\"{settings.Fields[0]}\":21.5}}, or set 'format' to csv");
        }

        return samples;
    }

    private TelemetrySamples? ReadItem(JsonElement item, PayloadFaults faults)
    {
        if (item.ValueKind == JsonValueKind.Object)
        {
            return ReadObject(item, faults);
        }

        faults.Add(string.Empty, () => $"a message holds {ReceivedText.Quote(item.GetRawText())}, not an object with {string.Join(", ", settings.Fields)}; where each field comes alone, name its topic under 'topics'");
        return null;
    }

    private TelemetrySamples? ReadObject(JsonElement item, PayloadFaults faults)
    {
        double? seconds = null;
        if (time is not null && !TryReadTime(item, faults, out seconds))
        {
            return null;
        }

        var values = new double[paths.Length][];
        for (var field = 0; field < paths.Length; field++)
        {
            if (paths[field] is { } path && (values[field] = ValuesAt(path, fields[field]!, item, faults)!) is null) // not null: it has a path
            {
                return null;
            }
        }

        return Aligned(values, faults) ? new(seconds, values, label?.Find(item) is { } text ? TextOf(text) : null) : null;
    }

    private bool TryReadTime(JsonElement item, PayloadFaults faults, out double? seconds)
    {
        var name = settings.TimeField!; // not null: the caller has seen it
        if (time!.Find(item) is not { } element)
        {
            faults.Add(name, () => Absent(name, item));
            seconds = null;
            return false;
        }

        seconds = element.ValueKind == JsonValueKind.String ? ReadingValue.SecondsOf(element.GetString()!, settings.TimeUnitSeconds) : ReadingValue.Of(element) * settings.TimeUnitSeconds; // not null: it is a string
        if (seconds is null)
        {
            faults.Add(name, () => $"the time '{name}' is {ReceivedText.Quote(element.GetRawText())}; send a number, or ISO 8601 such as 2026-01-05T08:00:11Z");
            return false;
        }

        seconds = double.IsNaN(seconds.Value) ? null : seconds;
        return true;
    }

    private static double[]? ValuesAt(JsonPath path, string name, JsonElement item, PayloadFaults faults)
    {
        if (path.Find(item) is not { } element)
        {
            faults.Add(name, () => Absent(name, item));
            return null;
        }

        var isArray = element.ValueKind == JsonValueKind.Array;
        var values = new double[isArray ? element.GetArrayLength() : 1];
        var index = 0;
        foreach (var part in isArray ? element.EnumerateArray().AsEnumerable() : [element])
        {
            if (ReadingValue.Of(part) is not { } value)
            {
                faults.Add(name, () => $"field '{name}' holds {ReceivedText.Quote(part.GetRawText())}, which is no number; {ReadingValue.Remedy}");
                return null;
            }

            values[index++] = value;
        }

        if (values.Length == 0)
        {
            faults.Add(name, () => $"field '{name}' is an empty array; {ReadingValue.Remedy}");
        }

        return values.Length == 0 ? null : values;
    }

    // A temperature beside an array of samples holds for all of them; so does NaN for what comes on another topic.
    private bool Aligned(double[]?[] values, PayloadFaults faults)
    {
        var count = values.Max(found => found?.Length ?? 1);
        for (var field = 0; field < values.Length; field++)
        {
            if (values[field] is not { Length: > 1 } found)
            {
                values[field] = [.. Enumerable.Repeat(values[field]?[0] ?? double.NaN, count)];
            }
            else if (found.Length != count)
            {
                var name = fields[field]!; // not null: it was read here
                faults.Add(name, () => $"field '{name}' has {found.Length} samples, another field of the message has {count}; send as many of each, or one value");
                return false;
            }
        }

        if (values.All(static found => found!.All(double.IsNaN))) // not null: filled above
        {
            var name = fields.First(static field => field is not null)!; // not null: a filter reads at least one
            faults.Add(name, () => $"field '{name}' is null or empty, and the message has no other value");
            return false;
        }

        return true;
    }

    private static string Absent(string name, JsonElement item)
    {
        var names = JsonPath.NamesIn(item);
        var hint = NearestName.Of(name, names) is { } near ? $" (did you mean '{near}'?)" : string.Empty;
        return $"a message has no field '{name}'{hint}; it has {ReceivedText.List(names)}. Correct the name in the settings, or have the sensor send null";
    }

    private static string? TextOf(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Null => null,
        JsonValueKind.String => element.GetString(),
        _ => element.GetRawText(),
    };
}
