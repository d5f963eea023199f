using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Telemetry;

/// <summary>Reads objects that represent one tag, such as <c>{"id":"Oven.Temp","v":180,"q":true}</c>.</summary>
internal static class JsonItem
{
    private static readonly string[] s_nameKeys = ["name", "id", "n", "tag"];
    private static readonly string[] s_valueKeys = ["value", "Value", "val", "v", "vb"];

    /// <summary>The texts and numbers that name an item, each with its key.</summary>
    public static IEnumerable<(string Key, string Text)> NamesOf(JsonElement item) => HasName(item) ? Names(item) : [];

    /// <summary>The first name of an item; null if it has none.</summary>
    public static (string Key, string Text)? NameOf(JsonElement item)
    {
        foreach (var name in NamesOf(item))
        {
            return name;
        }

        return null;
    }

    /// <summary>True if the item has a name key or SenML's base name. This check is fast, because it runs for ordinary messages.</summary>
    public static bool HasName(JsonElement item)
    {
        if (item.ValueKind != JsonValueKind.Object)
        {
            return false;
        }

        foreach (var property in item.EnumerateObject())
        {
            var key = JsonMarshal.GetRawUtf8PropertyName(property);
            if (
                key.SequenceEqual("name"u8)
                || key.SequenceEqual("id"u8)
                || key.SequenceEqual("tag"u8)
                || key.SequenceEqual("n"u8)
                || key.SequenceEqual("bn"u8)
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// An item's name as a level of a path. A name of only digits would be read as a list index, so it gets its key: <c>id=7</c>.
    /// </summary>
    public static string LevelOf((string Key, string Text) name) =>
        name.Text.All(char.IsAsciiDigit) ? $"{name.Key}={name.Text}" : name.Text;

    /// <summary>True if the key is a usual name for an item's value, such as <c>value</c> or <c>v</c>.</summary>
    public static bool IsValueKey(string key) => s_valueKeys.Contains(key);

    /// <summary>The value in an object; null if the object has no value.</summary>
    public static JsonElement? ValueOf(JsonElement item)
    {
        foreach (var key in s_valueKeys)
        {
            if (item.TryGetProperty(key, out var value))
            {
                return BodyOf(value) ?? value;
            }
        }

        return BodyOf(item);
    }

    /// <summary>The value at which a path through an object goes on. Modbus gateways and IO-Link masters call it <c>data</c>.</summary>
    public static JsonElement? InnerOf(JsonElement item) =>
        ValueOf(item) ?? (item.TryGetProperty("data"u8, out var data) && data.ValueKind != JsonValueKind.Object ? data : null);

    /// <summary>The list in a text such as <c>"[11.8,12.1]"</c>; any other element as it is.</summary>
    public static JsonElement Opened(JsonElement element)
    {
        if (element.ValueKind != JsonValueKind.String || JsonMarshal.GetRawUtf8Value(element) is not [_, (byte)'[', .., (byte)']', _] text)
        {
            return element;
        }

        try
        {
            return text.ContainsAny("{\\"u8) ? element : JsonElement.Parse(text[1..^1], new() { MaxDepth = 1 });
        }
        catch (JsonException)
        {
            return element;
        }
    }

    /// <summary>Like <see cref="Opened"/>, but a list of one value is that value.</summary>
    public static JsonElement Single(JsonElement element) =>
        Opened(element) is var list && list.ValueKind == JsonValueKind.Array && list.GetArrayLength() == 1 && IsPlain(list[0])
            ? list[0]
            : list;

    /// <summary>True for anything but an object or a list.</summary>
    public static bool IsPlain(JsonElement element) => element.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array);

    /// <summary>A text without its quotes, or anything else as it was written; null for null.</summary>
    public static string? TextOf(JsonElement element) =>
        element.ValueKind switch
        {
            JsonValueKind.Null => null,
            JsonValueKind.String => element.GetString(),
            _ => element.GetRawText(),
        };

    // OPC UA 1.04 writes a value with the number of its type.
    private static JsonElement? BodyOf(JsonElement variant) =>
        variant.ValueKind == JsonValueKind.Object
        && variant.TryGetProperty("Body"u8, out var body)
        && body.ValueKind != JsonValueKind.Object
        && variant.TryGetProperty("Type"u8, out var type)
        && type.ValueKind == JsonValueKind.Number
            ? body
            : null;

    private static IEnumerable<(string Key, string Text)> Names(JsonElement item)
    {
        foreach (var key in s_nameKeys)
        {
            if (item.TryGetProperty(key, out var name) && name.ValueKind is JsonValueKind.String or JsonValueKind.Number)
            {
                yield return (key, ComposedText.Of(TextOf(name) ?? string.Empty));
            }
        }
    }
}
