using System.Text.Json;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads one message that is a list of named items, such as SenML or a list of tags. Each item has some of the fields.</summary>
internal sealed class JsonTagList(string topic, JsonElement list, JsonFields fields, SampleMaker maker, PayloadFaults faults)
{
    private readonly SenmlRecords? _senml = SenmlRecords.Are(list) ? new() : null;
    private readonly Dictionary<JsonPath, JsonElement?> _inList = [];

    /// <summary>True for a list whose items are tags. In other lists, each item is a whole reading.</summary>
    public static bool Is(JsonElement list, JsonFields fields)
    {
        foreach (var item in list.EnumerateArray())
        {
            if (JsonItem.HasName(item))
            {
                return SenmlRecords.Are(list) || list.EnumerateArray().Any(other => IsTag(other, fields));
            }
        }

        return false;
    }

    /// <summary>Reads the samples of the list.</summary>
    public List<TelemetrySamples> Read()
    {
        var parts = new List<Reading>();
        var hasFields = false;
        foreach (var item in Items())
        {
            _senml?.Enter(item);
            var hits = Array.ConvertAll(fields.Paths, path => path is null ? null : HitIn(item, path));
            if (Array.Exists(hits, static hit => hit is not null))
            {
                if (parts.Count == PayloadReader.MaxSamples)
                {
                    faults.Add(string.Empty, static () => PayloadReader.TooManySamples);
                    break;
                }

                hasFields = true;
                parts.AddRange(PartOf(item, hits) is { } part ? [part] : []);
            }
        }

        return hasFields ? maker.MakeOfParts(topic, parts, Names, faults) : WithoutFields();
    }

    private static bool IsTag(JsonElement item, JsonFields fields) =>
        JsonItem.NameOf(item) is not null
        && (JsonItem.ValueOf(item) is not null || Array.Exists(fields.Paths, path => path?.InNamed(item) is not null));

    private IEnumerable<JsonElement> Items() => list.EnumerateArray().Where(static item => item.ValueKind == JsonValueKind.Object);

    private List<TelemetrySamples> WithoutFields()
    {
        var reading = new Reading(fields.Paths.Length);
        return TryPutDevice(reading, Items().Last()) ? maker.MakeOfParts(topic, [reading], Names, faults) : [];
    }

    private (JsonHit Hit, bool IsByName)? HitIn(JsonElement item, JsonPath path)
    {
        if (path.Locate(item, isItem: true) is { } direct)
        {
            return (direct, false);
        }

        return (path.InNamed(item) ?? (_senml is null ? null : path.InItem(item, _senml.WholeName))) is { } named ? (named, true) : null;
    }

    private Reading? PartOf(JsonElement item, (JsonHit Hit, bool IsByName)?[] hits)
    {
        var part = new Reading(hits.Length);
        if (!TryPutDevice(part, item) || !TryPutTime(part, item))
        {
            return null;
        }

        for (var field = 0; field < hits.Length; field++)
        {
            if (hits[field] is var (hit, isByName) && fields.Paths[field] is { } path)
            {
                fields.Put(topic, part, field, hit, item, faults);
                AddBaseValue(part, field, _senml?.BaseValueOf(path, hit) ?? 0);
                NoteSource(part.Device ?? maker.Devices.Of(topic), field, item, isByName);
            }
        }

        part.Label = fields.Label is { } label && Find(label, item) is { } text ? JsonItem.TextOf(text) : null;
        return part;
    }

    private static void AddBaseValue(Reading part, int field, double value)
    {
        if (value != 0 && part.Values[field] is [var only])
        {
            part.Values[field] = [ReadingValue.Fitting(only + value) ?? double.NaN];
        }
    }

    private bool TryPutDevice(Reading part, JsonElement item)
    {
        if (fields.Device.Length == 0)
        {
            return true;
        }

        part.Device = maker.Devices.Of(topic, index => DevicePart(fields.Device[index], item), () => JsonNames.OfTexts(item), faults);
        return part.Device is not null;
    }

    private string? DevicePart(JsonPath path, JsonElement item) =>
        _senml is not null && path.Text == "bn" ? _senml.Device : JsonFields.NameIn(Find(path, item));

    private bool TryPutTime(Reading part, JsonElement item)
    {
        if (fields.Time is null or { Text: "t" or "bt" } && _senml?.TimeOf(isNamed: fields.Time is not null) is { } time)
        {
            part.Time = time;
            return true;
        }

        return fields.Time is not { } path || fields.TryPutTime(topic, part, Find(path, item), item, faults);
    }

    // The time, the label and the device are in the item itself, or in a named item beside it.
    private JsonElement? Find(JsonPath path, JsonElement item)
    {
        if ((path.Find(item) ?? path.InNamed(item)?.Unwrapped.Element) is { } own)
        {
            return own;
        }

        if (!_inList.TryGetValue(path, out var beside))
        {
            beside = Items().Select(other => path.InNamed(other)?.Unwrapped.Element).LastOrDefault(static found => found is not null);
            _inList[path] = beside;
        }

        return beside;
    }

    private void NoteSource(string device, int field, JsonElement item, bool isByName)
    {
        var source = _senml?.WholeName ?? (isByName ? null : JsonItem.NameOf(item)?.Text);
        if (source is null || maker.Series.OtherSource(device, field, source) is not { } other)
        {
            return;
        }

        var name = maker.Fields[field];
        var remedy = isByName
            ? "If they are different devices, set 'deviceField' to \"bn\""
            : $"Name the item in the field, such as '{other}.{name}'. If the items are devices, name their key in 'deviceField'";
        faults.Warn(
            $"mixed {name}",
            $"field '{name}' mixes the values of items with different names, {ReceivedText.Quote(other)} and {ReceivedText.Quote(source)}. "
                + remedy
        );
    }

    private IEnumerable<string> Names()
    {
        var records = _senml is null ? null : new SenmlRecords();
        foreach (var item in Items())
        {
            records?.Enter(item);
            var level = JsonItem.NameOf(item) is { } name ? JsonItem.LevelOf(name) : records?.WholeName;
            foreach (var path in string.IsNullOrEmpty(level) ? [] : JsonNames.OfItem(item, level))
            {
                yield return path;
            }
        }
    }
}
