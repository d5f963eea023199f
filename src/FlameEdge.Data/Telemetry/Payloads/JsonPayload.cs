using System.Text;
using System.Text.Json;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads JSON messages: an object, several objects one after the other, or a list of objects.</summary>
/// <remarks>A field holds one value, or an array of samples.</remarks>
internal sealed class JsonPayload(TelemetrySettings settings, SampleMaker maker) : IPayloadFormat
{
    private static readonly JsonReaderOptions s_bounds = new()
    {
        MaxDepth = 16,
        AllowMultipleValues = true,
        AllowTrailingCommas = true,
    };
    private readonly JsonFields _fields = new(settings, maker);
    private readonly JsonPath? _members = settings.DevicesIn is { } path ? new(path) : null;
    private readonly bool _readsWholeLists = settings.Fields.Exists(static field => field.Split('.')[0] == JsonPath.Every);

    /// <inheritdoc/>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var samples = new List<TelemetrySamples>(1);
        var reader = new Utf8JsonReader(payload, s_bounds);
        var room = PayloadReader.MaxSamples;
        try
        {
            while (room >= 0 && reader.Read())
            {
                using var document = JsonDocument.ParseValue(ref reader);
                var root = document.RootElement;
                if (_members?.Find(root) is { ValueKind: JsonValueKind.Object } holder)
                {
                    ReadMembers(topic, holder, samples, ref room, faults);
                    continue;
                }

                if (root.ValueKind != JsonValueKind.Array || root.GetArrayLength() == 0 || _readsWholeLists)
                {
                    Keep(ReadItem(topic, root, isInList: false, faults), samples, ref room);
                    continue;
                }

                ReadList(topic, root, samples, ref room, faults);
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            // Invalid UTF-8 in a name throws InvalidOperationException or DecoderFallbackException.
            var rest = ReceivedText.Quote(payload[(int)Math.Min(reader.BytesConsumed, payload.Length - 1)..]);
            var why =
                $"a message is not JSON at {rest}; "
                + $"send an object such as {{\"{settings.ReadFields.First()}\":21.5}}, or set 'format' to csv";
            faults.Add(string.Empty, () => why);
        }

        if (room < 0)
        {
            faults.Add(string.Empty, static () => PayloadReader.TooManySamples);
        }

        return samples;
    }

    private static void Keep(TelemetrySamples? found, List<TelemetrySamples> samples, ref int room)
    {
        room -= found?.Count ?? 1;
        if (found is not null && room >= 0)
        {
            samples.Add(found);
        }
    }

    private void ReadMembers(string topic, JsonElement holder, List<TelemetrySamples> samples, ref int room, PayloadFaults faults)
    {
        for (var members = holder.EnumerateObject(); room >= 0 && members.MoveNext(); )
        {
            Keep(ReadItem(topic, members.Current.Value, isInList: false, faults, members.Current.Name), samples, ref room);
        }
    }

    private void ReadList(string topic, JsonElement list, List<TelemetrySamples> samples, ref int room, PayloadFaults faults)
    {
        if (JsonTagList.Is(list, _fields))
        {
            foreach (var found in new JsonTagList(topic, list, _fields, maker, faults).Read())
            {
                Keep(found, samples, ref room);
            }

            return;
        }

        for (var items = list.EnumerateArray(); room >= 0 && items.MoveNext(); )
        {
            Keep(ReadItem(topic, items.Current, isInList: true, faults), samples, ref room);
        }
    }

    private TelemetrySamples? ReadItem(string topic, JsonElement item, bool isInList, PayloadFaults faults, string? key = null)
    {
        if (item.ValueKind != JsonValueKind.Object && !(_readsWholeLists && item.ValueKind == JsonValueKind.Array))
        {
            faults.Add(string.Empty, () =>
                $"a message holds {ReceivedText.Quote(item.GetRawText())}, not an object with {string.Join(", ", settings.Fields)}; "
                + "where each field comes alone, name its topic under 'topics'"
            );
            return null;
        }

        var reading = new Reading(_fields.Paths.Length);
        if (_fields.Device.Length > 0 && (reading.Device = DeviceIn(topic, item, key ?? (_members is null ? null : topic), faults)) is null)
        {
            return null;
        }

        for (var field = 0; field < _fields.Paths.Length; field++)
        {
            // A message may be a single tag, such as {"name":"rpm","value":900}.
            if (_fields.Paths[field] is { } path && (path.Locate(item, isInList) ?? path.InNamed(item)) is { } hit)
            {
                _fields.Put(topic, reading, field, hit, faults);
            }
        }

        if (_fields.Time is { } time && !reading.IsEmpty && !_fields.TryPutTime(topic, reading, time.Find(item), item, faults))
        {
            return null;
        }

        if (maker.Series.ChecksIds && !reading.IsEmpty)
        {
            maker.Series.NoteId(maker.Devices.Of(topic), JsonItem.NameOf(item), faults);
        }

        reading.Label = _fields.Label?.Find(item) is { } text ? JsonItem.TextOf(text) : null;
        return maker.Make(topic, reading, () => JsonNames.OfNumbers(item), faults);
    }

    // A message without the object of devicesIn comes from another kind of device, which its topic names.
    private string? DeviceIn(string topic, JsonElement item, string? key, PayloadFaults faults) =>
        maker.Devices.Of(topic, index => JsonFields.NameIn(_fields.Device[index].Find(item)) ?? key, () => JsonNames.OfTexts(item), faults);
}
