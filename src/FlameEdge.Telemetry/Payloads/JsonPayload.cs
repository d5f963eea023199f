using System.Text;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Decoding;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads JSON messages: an object, several objects one after the other, or a list of objects.</summary>
/// <remarks>A field holds one value, or an array of samples.</remarks>
internal sealed class JsonPayload(TelemetrySettings settings, SampleMaker maker) : IPayloadFormat
{
    private const int MaxDepth = 16;

    // A message of this size holds a list of samples.
    private const int LongBytes = 4 << 10;

    private static readonly JsonReaderOptions s_bounds = new()
    {
        MaxDepth = MaxDepth,
        AllowMultipleValues = true,
        AllowTrailingCommas = true,
    };
    private readonly JsonFields _fields = new(settings, maker);
    private readonly JsonBatch _batch = new(settings.ReadingsIn, settings.DevicesIn);
    private readonly bool _readsSamples = settings.Fields.Exists(static field => field.Split('.')[0] == JsonPath.Every);
    private readonly bool _readsPlaces = settings.ReadFields.Any(field => FieldDecoder.PathOf(settings, field).All(char.IsAsciiDigit));

    // The item that is being read. A warning may ask for its names, and a closure for each item would be garbage.
    private JsonElement _item;
    private Func<IEnumerable<string>>? _namesOfItem;

    /// <inheritdoc/>
    public IReadOnlyList<TelemetrySamples> Read(string topic, ReadOnlySpan<byte> payload, PayloadFaults faults)
    {
        var samples = new List<TelemetrySamples>(1);
        var reader = new Utf8JsonReader(payload, s_bounds);
        var room = PayloadReader.MaxSamples;
        try
        {
            var isRead = payload.Length >= LongBytes && TryReadAsOne(topic, payload, samples, ref room, faults);
            while (!isRead && room >= 0 && reader.Read())
            {
                using var document = JsonDocument.ParseValue(ref reader);
                ReadRoot(topic, document.RootElement, samples, ref room, faults);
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

    // Returns false if the message is not one value.
    private bool TryReadAsOne(string topic, ReadOnlySpan<byte> payload, List<TelemetrySamples> samples, ref int room, PayloadFaults faults)
    {
        using var lists = _fields.Lists = new(payload, _fields.ReadsWholeLists);
        try
        {
            using var document = JsonDocument.Parse(lists.Text, new() { MaxDepth = MaxDepth, AllowTrailingCommas = true });
            ReadRoot(topic, document.RootElement, samples, ref room, faults);
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
        finally
        {
            _fields.Lists = null;
        }
    }

    private static void Keep(TelemetrySamples? found, List<TelemetrySamples> samples, ref int room)
    {
        room -= found?.Count ?? 1;
        if (found is not null && room >= 0)
        {
            samples.Add(found);
        }
    }

    private void ReadRoot(string topic, JsonElement root, List<TelemetrySamples> samples, ref int room, PayloadFaults faults)
    {
        if (_batch.ItemsOf(root) is { } items)
        {
            ReadBatch(topic, root, items, samples, ref room, faults);
        }
        else if (root.ValueKind != JsonValueKind.Array || root.GetArrayLength() == 0 || IsOneReading(root))
        {
            Keep(SamplesOf(topic, root, isInList: false, faults), samples, ref room);
        }
        else
        {
            ReadList(topic, root, samples, ref room, faults);
        }
    }

    // A list of samples, or of registers.
    private bool IsOneReading(JsonElement list) =>
        _readsSamples || (_readsPlaces && list.GetArrayLength() > 0 && JsonItem.IsPlain(list[0]));

    private void ReadBatch(
        string topic,
        JsonElement root,
        IEnumerable<(JsonElement Item, string? Key)> items,
        List<TelemetrySamples> samples,
        ref int room,
        PayloadFaults faults
    )
    {
        // Items of one device and time, such as the answers to several Modbus requests, form one sample.
        var envelope = settings.ReadingsIn is null ? null : new JsonEnvelope(root);
        List<Reading> parts = [];
        var first = root;
        var count = 0;
        foreach (var (item, key) in items)
        {
            if (++count > PayloadReader.MaxSamples)
            {
                break;
            }

            if (envelope is null)
            {
                Keep(SamplesOf(topic, item, isInList: false, faults, key), samples, ref room);
            }
            else if (ReadItem(topic, item, isInList: false, faults, null, envelope) is { } part)
            {
                first = parts.Count == 0 ? item : first;
                parts.Add(part);
            }
        }

        foreach (var found in parts.Count == 0 ? [] : maker.MakeOfParts(topic, parts, () => JsonNames.OfNumbers(first), faults))
        {
            Keep(found, samples, ref room);
        }

        room = count > PayloadReader.MaxSamples ? -1 : room;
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
            Keep(SamplesOf(topic, items.Current, isInList: true, faults), samples, ref room);
        }
    }

    private TelemetrySamples? SamplesOf(string topic, JsonElement item, bool isInList, PayloadFaults faults, string? key = null)
    {
        _item = item;
        _namesOfItem ??= NamesOfItem;
        return ReadItem(topic, item, isInList, faults, key, null) is { } reading ? maker.Make(topic, reading, _namesOfItem, faults) : null;
    }

    private IEnumerable<string> NamesOfItem() => JsonNames.OfNumbers(_item);

    private Reading? ReadItem(string topic, JsonElement item, bool isInList, PayloadFaults faults, string? key, JsonEnvelope? envelope)
    {
        if (item.ValueKind != JsonValueKind.Object && !(item.ValueKind == JsonValueKind.Array && IsOneReading(item)))
        {
            CountNoObject(item, faults);
            return null;
        }

        var reading = new Reading(_fields.Paths.Length);
        if (_fields.Device.Length > 0 && (reading.Device = DeviceIn(topic, item, key, envelope, faults)) is null)
        {
            return null;
        }

        var isBad = _fields.Mark is { } mark && _fields.IsBad(Find(mark, item, envelope));
        for (var field = 0; field < _fields.Paths.Length; field++)
        {
            // A message may be a single tag, such as {"name":"rpm","value":900}.
            if (_fields.Paths[field] is { } path && (path.Locate(item, isInList) ?? Beside(path, item, envelope)) is { } hit)
            {
                _fields.Put(topic, reading, field, isBad ? hit with { Quality = Quality.Bad } : hit, item, faults);
            }
        }

        if (_fields.Time is { } time && !reading.IsEmpty && !_fields.TryPutTime(topic, reading, Find(time, item, envelope), item, faults))
        {
            return null;
        }

        if (maker.Series.ChecksIds && !reading.IsEmpty && envelope is null)
        {
            maker.Series.NoteId(maker.Devices.Of(topic), JsonItem.NameOf(item), faults);
        }

        reading.Place = _fields.PlaceIn(item, envelope);
        reading.Label = _fields.Label is { } label && Find(label, item, envelope) is { } text ? JsonItem.TextOf(text) : null;
        return reading;
    }

    private void CountNoObject(JsonElement item, PayloadFaults faults) =>
        faults.Add(string.Empty, () =>
            $"a message holds {ReceivedText.Quote(item.GetRawText())}, not an object with {string.Join(", ", settings.Fields)}; "
            + "where each field comes alone, name its topic under 'topics'"
        );

    private static JsonElement? Find(JsonPath path, JsonElement item, JsonEnvelope? envelope) =>
        path.Find(item) ?? envelope?.Locate(path)?.Element;

    private static JsonHit? Beside(JsonPath path, JsonElement item, JsonEnvelope? envelope) =>
        path.InNamed(item) ?? envelope?.Locate(path) ?? AmongErrors(path, item);

    // A gateway moves a tag that it cannot read from {"values":{…}} to {"errors":{…}}.
    private static JsonHit? AmongErrors(JsonPath path, JsonElement item) =>
        item.ValueKind == JsonValueKind.Object
        && item.TryGetProperty("errors"u8, out var errors)
        && errors.ValueKind == JsonValueKind.Object
        && errors.TryGetProperty(path.Text.AsSpan(path.Text.IndexOf('.', StringComparison.Ordinal) + 1), out var error)
            ? new(error, Quality.Bad)
            : null;

    // A message without the object of devicesIn comes from another kind of device, which its topic names.
    private string? DeviceIn(string topic, JsonElement item, string? key, JsonEnvelope? envelope, PayloadFaults faults) =>
        maker.Devices.Of(
            topic,
            index => JsonFields.NameIn(Find(_fields.Device[index], item, envelope)) ?? key ?? (settings.DevicesIn is null ? null : topic),
            () => JsonNames.OfTexts(item),
            faults
        );
}
