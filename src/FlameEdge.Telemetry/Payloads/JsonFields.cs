using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Decoding;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Reads a dataset's fields, time, label and device out of JSON values.</summary>
internal sealed class JsonFields(TelemetrySettings settings, SampleMaker maker)
{
    private readonly FieldDecoder?[] _decoders = Array.ConvertAll(maker.Fields, field => FieldDecoder.Of(settings, field));
    private readonly JsonPath? _part = settings.Burst?.Part is { } name ? new(name) : null;
    private readonly JsonPath? _parts = settings.Burst?.Parts is { } name ? new(name) : null;
    private readonly JsonPath? _burstId = settings.Burst?.Id is { } name ? new(name) : null;
    private bool? _readsWholeLists;

    /// <summary>The paths of the fields; null for one that has a topic of its own.</summary>
    public JsonPath?[] Paths { get; } =
        Array.ConvertAll(maker.Fields, name => name is null ? null : new JsonPath(FieldDecoder.PathOf(settings, name)));

    /// <summary>The path of <c>qualityField</c>; null for none.</summary>
    public JsonPath? Mark { get; } = settings.QualityField is { } name ? new(name) : null;

    /// <summary>The paths of <c>deviceField</c>.</summary>
    public JsonPath[] Device { get; } = [.. settings.DeviceFields.Select(static field => new JsonPath(field))];

    /// <summary>The path of <c>timeField</c>; null for none.</summary>
    public JsonPath? Time { get; } = settings.TimeField is { } name ? new(name) : null;

    /// <summary>The path of the class; null for none.</summary>
    public JsonPath? Label { get; } = settings.ClassField is { } name ? new(name) : null;

    /// <summary>True if lists of numbers are only read whole: no path names an item, and nothing is decoded.</summary>
    public bool ReadsWholeLists =>
        _readsWholeLists ??=
            settings is { Decode: null, ReadingsIn: null, DevicesIn: null }
            && !Paths
                .Concat([.. Device, Mark, Time, Label, _part, _parts, _burstId])
                .Any(static path => path?.Text.Split('.').Any(static level => level.All(char.IsAsciiDigit)) == true);

    /// <summary>The lists that were cut out of the present message; null for none.</summary>
    public LongLists? Lists { get; set; }

    /// <summary>A part of a device's name: a text or a number. Null for anything else.</summary>
    public static string? NameIn(JsonElement? found) =>
        found is { ValueKind: JsonValueKind.String or JsonValueKind.Number } name ? JsonItem.TextOf(name) : null;

    /// <summary>True if the element that <see cref="Mark"/> has found makes all values of its reading bad.</summary>
    public bool IsBad(JsonElement? found) =>
        found is { } mark && Mark?.Text is { } path && maker.Marks.IsBad(QualityMarks.Of(path[(path.LastIndexOf('.') + 1)..], mark));

    /// <summary>The place of a reading in its burst; null if no field names it.</summary>
    /// <param name="envelope">The message around the item; null for none.</param>
    public PartPlace? PlaceIn(JsonElement item, JsonEnvelope? envelope)
    {
        return (_part ?? _burstId) is null ? null : new(PartPlace.NumberOf(At(_part)), PartPlace.NumberOf(At(_parts)), At(_burstId));

        string? At(JsonPath? path) => path is null ? null : NameIn(path.Find(item) ?? envelope?.Locate(path)?.Element);
    }

    /// <summary>Puts a field's value, or its array of samples, into a reading whose device is known.</summary>
    /// <param name="item">The object in which the value was found.</param>
    public void Put(string topic, Reading reading, int field, JsonHit found, JsonElement item, PayloadFaults faults)
    {
        var hit = found.Unwrapped;
        if (maker.Marks.IsBad(hit.Quality))
        {
            reading.Values[field] = [double.NaN];
            reading.HasBadMark = true;
        }
        else if (maker.States.Has(field))
        {
            reading.Values[field] =
            [
                _decoders[field] is null
                    ? maker.States.CodeOf(StateText.Of(found.Inner.Element))
                    : maker.States.CodeOf(NumberIn(hit.Element, item, reading, field)),
            ];
        }
        else if (maker.Packings[field] is { } packing)
        {
            PutBytes(found.Inner.Element, packing, reading, field);
        }
        else if (hit.Element.ValueKind == JsonValueKind.Array || hit.SamplePathStart > 0)
        {
            reading.Values[field] = SamplesIn(hit, item, reading, field);
        }
        else
        {
            reading.Values[field] = [NumberIn(hit.Element, item, reading, field)];
            WarnOfHex(hit.Element, field, faults);
        }

        if (hit.Placed is { } placed)
        {
            NotePlace(reading.Device ?? maker.Devices.Of(topic), field, placed, faults);
        }
    }

    /// <summary>Sets a reading's time. Returns false and counts the reading as dropped if the time is absent or unreadable.</summary>
    /// <param name="found">The element that <see cref="Time"/> has found.</param>
    /// <param name="item">The object that was searched.</param>
    /// <param name="faults">Receives the fault.</param>
    public bool TryPutTime(string topic, Reading reading, JsonElement? found, JsonElement item, PayloadFaults faults)
    {
        var time = found is { } element ? ReadingValue.TimeOf(element) : null;
        if (time is null)
        {
            CountTime(found, item, faults);
            faults.WithoutSamples.Add((reading.Device ?? maker.Devices.Of(topic), default));
            return false;
        }

        reading.Time = double.IsNaN(time.Value.Value) ? null : time;
        return true;
    }

    private void CountTime(JsonElement? found, JsonElement item, PayloadFaults faults)
    {
        var name = settings.TimeField ?? string.Empty;
        faults.Add(name, () =>
            found is { } element
                ? $"the time '{name}' is {ReceivedText.Quote(element.GetRawText())}; {ReadingValue.TimeRemedy}"
                : AbsentField.Explain(name, JsonNames.OfTexts(item))
        );
    }

    private void PutBytes(JsonElement element, SampleBytes packing, Reading reading, int field)
    {
        // The axes of one text share its bytes.
        var first = Array.FindIndex(Paths, path => path?.Text == Paths[field]?.Text);
        if ((reading.Packed?[first] ?? PackedText.BytesOf(element, packing.IsHex)) is { } bytes)
        {
            reading.Pack(field, bytes);
            return;
        }

        reading.Values[field] = [double.NaN];
        var wanted = packing.IsHex ? "hexadecimal" : "base64";
        reading.NoteUnreadable(
            field,
            $"field '{maker.Fields[field]}' holds {ReceivedText.Quote(JsonMarshal.GetRawUtf8Value(element))}, "
                + $"which is neither {wanted} nor a list of bytes; check its entry in 'decode'"
        );
    }

    private double[] SamplesIn(JsonHit list, JsonElement item, Reading reading, int field)
    {
        if (Lists?.Take(list.Element) is { } numbers)
        {
            return numbers;
        }

        var isList = list.Element.ValueKind == JsonValueKind.Array;
        var items = NumberedKeys.ItemsOf(list.Element);
        var count = isList ? list.Element.GetArrayLength() : items.Count();
        if (count is 0 or > PayloadReader.MaxSamples)
        {
            var why =
                count == 0 ? $"is an empty array; {ReadingValue.Remedy}" : $"has more than {PayloadReader.MaxSamples} samples; send fewer";
            reading.NoteUnreadable(field, $"field '{maker.Fields[field]}' {why}");
            return [double.NaN];
        }

        var values = GC.AllocateUninitializedArray<double>(count);
        var arePlain =
            isList && _decoders[field] is null && (list.SamplePathStart == 0 || list.SamplePathStart > Paths[field]?.Text.Length);
        if (arePlain && NumberList.TryRead(JsonMarshal.GetRawUtf8Value(list.Element), values))
        {
            return values;
        }

        var index = 0;
        foreach (var part in items)
        {
            var sample = list.SamplePathStart == 0 ? new(part) : Paths[field]?.InSample(part, list.SamplePathStart);
            values[index++] =
                sample is { } found && !maker.Marks.IsBad(found.Quality) ? NumberIn(found.Element, item, reading, field) : double.NaN;
        }

        return values;
    }

    private double NumberIn(JsonElement element, JsonElement item, Reading reading, int field)
    {
        if ((_decoders[field] is { } decoder ? Decoded(decoder, element, item) : ReadingValue.Of(element)) is { } value)
        {
            return value;
        }

        var (name, text) = (maker.Fields[field], element.GetRawText());
        var why = _decoders[field] is null
            ? ReadingValue.NoNumber(name, text)
            : $"field '{name}' holds {ReceivedText.Quote(text)}, which does not fit its entry in 'decode'; check 'hex' and 'bits'";
        reading.NoteUnreadable(field, why);
        return double.NaN;
    }

    private double? Decoded(FieldDecoder decoder, JsonElement first, JsonElement item)
    {
        var further = Array.ConvertAll(decoder.FurtherPaths, path =>
            (path.Locate(item) ?? path.InNamed(item))?.Unwrapped is { } hit && !maker.Marks.IsBad(hit.Quality)
                ? hit.Element.ToString()
                : string.Empty
        );
        return decoder.Read([first.ToString(), .. further]);
    }

    private void WarnOfHex(JsonElement element, int field, PayloadFaults faults)
    {
        if (
            element.ValueKind == JsonValueKind.String
            && _decoders[field] is null
            && JsonMarshal.GetRawUtf8Value(element) is [_, (byte)'0', not (byte)'.', ..]
            && HexText.IsMisread(element.ToString())
        )
        {
            faults.Warn(
                $"hex {maker.Fields[field]}",
                $"field '{maker.Fields[field]}' holds {ReceivedText.Quote(element.ToString())}, which is read as a decimal number. "
                    + "If it is hexadecimal, give the field \"hex\": true under 'decode'"
            );
        }
    }

    private void NotePlace(string device, int field, JsonHit.Place placed, PayloadFaults faults)
    {
        if (maker.Series.OtherSource(device, field, placed.Name) is { } other && Paths[field]?.Text is { } path)
        {
            faults.Warn(
                $"mixed {path}",
                $"'{path[..placed.End]}' is {ReceivedText.Quote(other)} in one message and {ReceivedText.Quote(placed.Name)} in another, "
                    + $"so field '{path}' mixes their values. Write the item's name in place of the number, "
                    + $"such as '{path[..placed.Start]}{other}{path[placed.End..]}'"
            );
        }
    }
}
