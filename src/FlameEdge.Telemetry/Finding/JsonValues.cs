using System.Text;
using System.Text.Json;
using FlameEdge.JobFile.Reading;
using FlameEdge.Telemetry.Finding.Describing;
using FlameEdge.Telemetry.Finding.Signals;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Lists the values of a JSON message by their paths.</summary>
internal static class JsonValues
{
    /// <summary>The base name of SenML.</summary>
    public const string BaseName = "bn";

    /// <summary>An array of up to this length holds phases or axes. A longer one holds samples.</summary>
    public const int MaxPlaces = 8;

    /// <summary>The deepest nesting that is read.</summary>
    public const int MaxDepth = 16;

    /// <summary>One request of Modbus reads at most this many registers.</summary>
    public const int MaxRegisters = 125;

    private static readonly string[] s_unitKeys = ["unit", "units", "Unit", "uom", "u", "engUnit"];
    private static readonly HashSet<string> s_registers = Words.Set("registers register regs holding");
    private static readonly JsonReaderOptions s_bounds = new()
    {
        MaxDepth = MaxDepth,
        AllowMultipleValues = true,
        AllowTrailingCommas = true,
    };

    /// <summary>Reads a message that starts with a brace or a bracket.</summary>
    /// <param name="levels">The levels of its topic.</param>
    public static SeenMessage Of(string[] levels, ReadOnlySpan<byte> payload, MessageShape shape)
    {
        List<List<SeenValue>> readings = [];
        var unlisted = 0;
        try
        {
            var reader = new Utf8JsonReader(payload, s_bounds);
            while (readings.Count < SeenValue.MaxCount && reader.Read())
            {
                using var document = JsonDocument.ParseValue(ref reader);
                var root = document.RootElement;
                readings.AddRange(
                    OfBatch(levels, root, shape)
                        ?? (root.ValueKind == JsonValueKind.Array ? OfList(levels, root, shape) : OfItem(levels, root, shape))
                );
                var isCut = root.ValueKind == JsonValueKind.Array && readings.Count == SeenValue.MaxCount;
                unlisted = isCut ? Math.Max(0, root.GetArrayLength() - readings.Count) : 0;
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            return new("broken JSON", []);
        }

        return new(readings.Count == 0 ? "a list without names" : "json", readings) { FewestReadings = readings.Count + unlisted };
    }

    /// <summary>True for an object with a name and a value.</summary>
    public static bool IsTag(JsonElement item) => JsonItem.NameOf(item) is not null && JsonItem.ValueOf(item) is not null;

    /// <summary>The values in an object.</summary>
    public static List<SeenValue> MembersOf(JsonElement item)
    {
        List<SeenValue> values = [];
        AddMembers(values, string.Empty, item, MessageShape.Usual);
        return values;
    }

    private static JsonElement? ValueOf(JsonElement item, MessageShape shape) =>
        shape.Rule?.ValueKey is null ? JsonItem.ValueOf(item) : JsonItem.InnerOf(item);

    // Each reading also gets the values of the message around it.
    private static List<List<SeenValue>>? OfBatch(string[] levels, JsonElement root, MessageShape shape)
    {
        if (new JsonBatch(shape.ReadingsIn, shape.DevicesIn).ItemsOf(root) is not { } items)
        {
            return null;
        }

        List<SeenValue> outer = [];
        if (shape.ReadingsIn is not null && root.ValueKind == JsonValueKind.Object)
        {
            AddMembers(outer, string.Empty, root, shape, skipped: shape.ReadingsIn);
        }

        return
        [
            .. from one in items.Take(SeenValue.MaxCount)
            from values in OfItem(levels, one.Item, shape)
            let key = one.Key is null ? outer : [new(shape.Rule?.DeviceField ?? string.Empty, one.Key, null)]
            select values.Concat(key.ExceptBy(values.Select(static value => value.Name), static value => value.Name)).ToList(),
        ];
    }

    private static List<List<SeenValue>> OfList(string[] levels, JsonElement list, MessageShape shape)
    {
        var items = list.EnumerateArray().Where(static item => item.ValueKind == JsonValueKind.Object).Take(SeenValue.MaxCount).ToList();
        if (items.Count == 0)
        {
            return OfBareList(list, shape) is [_, ..] values ? [values] : [];
        }

        var senml = SenmlRecords.Are(list) ? new SenmlRecords() : null;
        if (senml is null && !items.Exists(IsTag))
        {
            return [.. items.SelectMany(item => OfItem(levels, item, shape))];
        }

        var devices = new Dictionary<string, List<SeenValue>>(StringComparer.Ordinal);
        foreach (var item in items)
        {
            senml?.Enter(item);
            var name = JsonItem.NameOf(item);
            var device = name is null ? null : senml?.Device;
            if (!devices.TryGetValue(device ?? string.Empty, out var values))
            {
                devices[device ?? string.Empty] = values = device is null ? [] : [new(BaseName, device, null)];
            }

            if ((name is { } own ? JsonItem.LevelOf(own) : senml?.WholeName) is { Length: > 0 } path && JsonItem.ValueOf(item) is { } value)
            {
                AddWrapped(values, path, item, value, shape);
            }
        }

        return [.. devices.Values];
    }

    // A list without names holds registers, unless it is too long for them, or swings around zero as a signal does.
    private static List<SeenValue> OfBareList(JsonElement list, MessageShape shape)
    {
        var samples = list.GetArrayLength() >= WindowSpec.MinForSpectra ? SampleLists.Of(null, list) : [];
        var areNumbers = list.EnumerateArray().All(static item => ReadingValue.Of(item) is not null);
        if (!areNumbers || list.GetArrayLength() > MaxRegisters || (samples is [{ CrossesZero: true }] && IsSignal(list)))
        {
            return samples;
        }

        List<SeenValue> values = [];
        AddPlaces(values, string.Empty, list, MaxRegisters, shape);
        return values;
    }

    // A few registers may be negative too.
    private static bool IsSignal(JsonElement list) =>
        list.EnumerateArray().Count(static item => ReadingValue.Of(item) < 0) * MaxPlaces >= list.GetArrayLength();

    // A single tag, such as {"name":"rpm","value":900}, names its field. If the name is also in the topic, it names the device.
    private static List<List<SeenValue>> OfItem(string[] levels, JsonElement item, MessageShape shape)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            return [];
        }

        if (NumberedSamples(null, item) is [_, ..] samples)
        {
            return [samples];
        }

        List<SeenValue> values = [];
        AddMembers(values, string.Empty, item, shape);
        if (JsonItem.NameOf(item) is { Key: not "id" } name && !levels.Contains(name.Text) && ValueOf(item, shape) is { } value)
        {
            values.RemoveAll(other => !DeviceKeys.IsKey(other.Name) && other.Name != shape.Rule?.DeviceField);
            AddWrapped(values, JsonItem.LevelOf(name), item, value, shape);
        }
        else if (JsonItem.ValueOf(item) is not null && values.FindIndex(static one => JsonItem.IsValueKey(one.Name)) is >= 0 and var at)
        {
            values[at] = Described(values[at], item);
        }

        return [values];
    }

    private static void AddMembers(List<SeenValue> values, string start, JsonElement holder, MessageShape shape, string? skipped = null)
    {
        foreach (var member in holder.EnumerateObject())
        {
            var path = start + ComposedText.Of(member.Name);
            if (skipped?.StartsWith($"{path}.", StringComparison.Ordinal) == true && member.Value.ValueKind == JsonValueKind.Object)
            {
                AddMembers(values, $"{path}.", member.Value, shape, skipped);
            }
            else if (path != skipped)
            {
                Add(values, path, member.Value, isWrapped: false, shape);
            }
        }
    }

    private static void AddWrapped(List<SeenValue> values, string path, JsonElement item, JsonElement value, MessageShape shape)
    {
        var first = values.Count;
        Add(values, path, value, isWrapped: true, shape);
        for (var at = first; at < values.Count; at++)
        {
            values[at] = Described(values[at], item);
        }
    }

    private static SeenValue Described(SeenValue value, JsonElement item) =>
        value with
        {
            Unit = ((JsonElement?)item).Member(s_unitKeys) is { ValueKind: JsonValueKind.String } unit ? unit.GetString() : null,
            MarkKey =
                QualityMarks.In(item) == Quality.GoodCode
                    ? item.EnumerateObject().Select(static one => one.Name).FirstOrDefault(QualityMarks.IsKeyOfCodes)
                    : null,
        };

    // The path of a wrapped value omits the value's key, so the path cannot address the members of that value.
    private static void Add(List<SeenValue> values, string path, JsonElement found, bool isWrapped, MessageShape shape)
    {
        var element = JsonItem.Single(found);
        var isNested = !JsonItem.IsPlain(element);
        if (values.Count >= SeenValue.MaxCount || (isNested && path.Length > TelemetryChecks.LongestName))
        {
            return;
        }

        if (PackedSamples.Of(path, element) is { } packed)
        {
            values.Add(packed);
        }
        else if (!isNested)
        {
            var text = element.ValueKind == JsonValueKind.Null ? string.Empty : element.ToString();
            values.Add(new(path, text, ReadingValue.Of(element)) { IsQuoted = element.ValueKind == JsonValueKind.String });
        }
        else if (element.ValueKind == JsonValueKind.Array)
        {
            AddList(values, path, element, isWrapped && found.ValueKind == JsonValueKind.Array && shape.Rule?.ValueKey is null, shape);
        }
        else if (!isWrapped && ValueOf(element, shape) is { ValueKind: not JsonValueKind.Object } value && IsWrapper(element))
        {
            AddWrapped(values, path, element, value, shape);
        }
        else if (!isWrapped && NumberedSamples(path, element) is [_, ..] samples)
        {
            values.AddRange(samples.Take(SeenValue.MaxCount - values.Count));
        }
        else if (!isWrapped)
        {
            AddMembers(values, $"{path}.", element, shape);
        }
    }

    // Fewer numbered members are channels, and plain numbers may be registers.
    private static List<SeenValue> NumberedSamples(string? path, JsonElement holder) =>
        holder.GetPropertyCount() >= WindowSpec.MinForSpectra
        && SampleLists.Of(path, holder) is [var first, ..] samples
        && (
            first.Samples > MaxRegisters
            || !first.Name.EndsWith(JsonPath.Every, StringComparison.Ordinal)
            || SignalNames.IsVibration(path ?? string.Empty)
        )
            ? samples
            : [];

    // In {"u":230,"v":231,"w":229} the key v is a phase.
    private static bool IsWrapper(JsonElement item) =>
        JsonItem.HasName(item)
        || !item.TryGetProperty("v"u8, out _)
        || !item.EnumerateObject()
            .Any(static member =>
                member.Value.ValueKind == JsonValueKind.Number
                && member.Name is not ("v" or "t" or "ts")
                && !QualityMarks.IsKey(member.Name)
            );

    private static void AddList(List<SeenValue> values, string path, JsonElement list, bool isWrapped, MessageShape shape)
    {
        var areRegisters =
            list.GetArrayLength() <= MaxRegisters && (shape.Rule?.ValueKey is not null || Words.Of(path).Exists(s_registers.Contains));
        if (!areRegisters && list.GetArrayLength() > (isWrapped ? 0 : MaxPlaces) && SampleLists.Of(path, list) is [_, ..] samples)
        {
            values.AddRange(samples.Take(SeenValue.MaxCount - values.Count));
        }
        else if (!isWrapped || areRegisters)
        {
            AddPlaces(values, $"{path}.", list, areRegisters ? MaxRegisters : MaxPlaces, shape);
        }
    }

    private static void AddPlaces(List<SeenValue> values, string start, JsonElement list, int most, MessageShape shape)
    {
        foreach (var (place, item) in list.EnumerateArray().Take(SeenValue.MaxCount).Index())
        {
            var level =
                JsonItem.NameOf(item) is { } name ? JsonItem.LevelOf(name)
                : place < most ? $"{place}"
                : null;
            if (level is not null)
            {
                Add(values, start + level, item, isWrapped: false, shape);
            }
        }
    }
}
