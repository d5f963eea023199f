using System.Text;
using System.Text.Json;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Lists the values of a JSON message by their paths.</summary>
internal static class JsonValues
{
    /// <summary>The base name of SenML.</summary>
    public const string BaseName = "bn";

    /// <summary>An array of up to this length holds phases or axes. A longer one holds samples.</summary>
    public const int MaxPlaces = 8;
    private static readonly JsonReaderOptions s_bounds = new()
    {
        MaxDepth = 16,
        AllowMultipleValues = true,
        AllowTrailingCommas = true,
    };

    /// <summary>Reads a message that starts with a brace or a bracket.</summary>
    /// <param name="levels">The levels of its topic.</param>
    public static SeenMessage Of(string[] levels, ReadOnlySpan<byte> payload)
    {
        List<List<SeenValue>> readings = [];
        try
        {
            var reader = new Utf8JsonReader(payload, s_bounds);
            while (readings.Count < SeenValue.MaxCount && reader.Read())
            {
                using var document = JsonDocument.ParseValue(ref reader);
                var root = document.RootElement;
                readings.AddRange(root.ValueKind == JsonValueKind.Array ? OfList(levels, root) : OfItem(levels, root));
            }
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            return new("broken JSON", []);
        }

        return new(readings.Count == 0 ? "a list without names" : "json", readings);
    }

    private static bool IsTag(JsonElement item) => JsonItem.NameOf(item) is not null && JsonItem.ValueOf(item) is not null;

    private static List<List<SeenValue>> OfList(string[] levels, JsonElement list)
    {
        var items = list.EnumerateArray().Where(static item => item.ValueKind == JsonValueKind.Object).Take(SeenValue.MaxCount).ToList();
        if (items.Count == 0 && list.GetArrayLength() >= WindowSpec.MinForSpectra && SampleLists.Of(null, list) is [_, ..] samples)
        {
            return [samples];
        }

        var senml = SenmlRecords.Are(list) ? new SenmlRecords() : null;
        if (senml is null && !items.Exists(IsTag))
        {
            return [.. items.SelectMany(item => OfItem(levels, item))];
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
                Add(values, path, value, isWrapped: true);
            }
        }

        return [.. devices.Values];
    }

    // A single tag, such as {"name":"rpm","value":900}, names its field. If the name is also in the topic, it names the device.
    private static List<List<SeenValue>> OfItem(string[] levels, JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            return [];
        }

        List<SeenValue> values = [];
        if (JsonItem.NameOf(item) is { Key: not "id" } name && !levels.Contains(name.Text) && JsonItem.ValueOf(item) is { } value)
        {
            Add(values, JsonItem.LevelOf(name), value, isWrapped: true);
        }
        else
        {
            AddMembers(values, string.Empty, item);
        }

        return [values];
    }

    private static void AddMembers(List<SeenValue> values, string start, JsonElement holder)
    {
        foreach (var member in holder.EnumerateObject())
        {
            Add(values, start + ComposedText.Of(member.Name), member.Value, isWrapped: false);
        }
    }

    // The path of a wrapped value omits the value's key, so the path cannot address anything nested in that value.
    private static void Add(List<SeenValue> values, string path, JsonElement element, bool isWrapped)
    {
        var isNested = element.ValueKind is JsonValueKind.Object or JsonValueKind.Array;
        if (values.Count >= SeenValue.MaxCount || (isNested && path.Length > TelemetryChecks.LongestName))
        {
            return;
        }

        if (!isNested)
        {
            var text = element.ValueKind == JsonValueKind.Null ? string.Empty : element.ToString();
            values.Add(new(path, text, ReadingValue.Of(element)));
        }
        else if (element.ValueKind == JsonValueKind.Array)
        {
            AddList(values, path, element, isWrapped);
        }
        else if (!isWrapped && JsonItem.ValueOf(element) is { ValueKind: not JsonValueKind.Object } value && IsWrapper(element))
        {
            Add(values, path, value, isWrapped: true);
        }
        else if (!isWrapped)
        {
            AddMembers(values, $"{path}.", element);
        }
    }

    // In {"u":230,"v":231,"w":229} the key v is a phase.
    private static bool IsWrapper(JsonElement item) =>
        JsonItem.HasName(item)
        || !item.TryGetProperty("v"u8, out _)
        || !item.EnumerateObject().Any(static member => member.Value.ValueKind == JsonValueKind.Number && member.Name is not ("v" or "t"));

    private static void AddList(List<SeenValue> values, string path, JsonElement list, bool isWrapped)
    {
        if (list.GetArrayLength() > (isWrapped ? 0 : MaxPlaces) && SampleLists.Of(path, list) is [_, ..] samples)
        {
            values.AddRange(samples.Take(SeenValue.MaxCount - values.Count));
            return;
        }

        foreach (var (place, item) in list.EnumerateArray().Take(isWrapped ? 0 : SeenValue.MaxCount).Index())
        {
            var level =
                JsonItem.NameOf(item) is { } name ? JsonItem.LevelOf(name)
                : place < MaxPlaces ? $"{place}"
                : null;
            if (level is not null)
            {
                Add(values, $"{path}.{level}", item, isWrapped: false);
            }
        }
    }
}
