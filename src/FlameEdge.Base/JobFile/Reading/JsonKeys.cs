using System.Collections;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>
/// Checks JSON files that are deserialized directly into a type. Its errors name JSON keys, while the serializer's errors name .NET types.
/// </summary>
internal static class JsonKeys
{
    private const int LongestShown = 40;

    /// <summary>Throws for the first key that the type does not have, and suggests the nearest known key.</summary>
    /// <exception cref="JsonException">The text has an unknown key, or is malformed.</exception>
    public static void RequireKnown(ReadOnlyMemory<byte> utf8, JsonTypeInfo type)
    {
        using var json = JsonDocument.Parse(utf8, new() { CommentHandling = JsonCommentHandling.Skip });
        RequireKnown(json.RootElement, type);
    }

    /// <summary>Deserializes a text into the type. An error message names the key and its value.</summary>
    /// <exception cref="JsonException">A key is missing, or its value is of the wrong kind.</exception>
    public static T? Read<T>(ReadOnlySpan<byte> utf8, JsonTypeInfo<T> type)
    {
        T? value;
        try
        {
            value = JsonSerializer.Deserialize(utf8, type);
        }
        catch (JsonException error)
        {
            throw new JsonException(Explained(error, utf8), error);
        }

        RequireItems(value, type, "the list");
        return value;
    }

    // The serializer checks the nullability of properties, but not that of items.
    private static void RequireItems(object? value, JsonTypeInfo type, string name)
    {
        if (value is not null && type.Kind == JsonTypeInfoKind.Object)
        {
            foreach (var property in type.Properties.Where(static property => property.Get is not null))
            {
                RequireItems(property.Get!(value), type.Options.GetTypeInfo(property.PropertyType), $"'{property.Name}'");
            }
        }
        else if (value is IEnumerable items && type is { Kind: JsonTypeInfoKind.Enumerable, ElementType: { } element })
        {
            foreach (var item in items)
            {
                RequireItems(item ?? throw new JsonException($"{name} holds null; remove it."), type.Options.GetTypeInfo(element), name);
            }
        }
    }

    private static string Explained(JsonException error, ReadOnlySpan<byte> utf8)
    {
        const string Missing = "missing required properties including: ",
            OfType = "' on type '";
        if (error.Message.IndexOf(Missing, StringComparison.Ordinal) is var at and >= 0)
        {
            return $"it lacks {error.Message[(at + Missing.Length)..].TrimEnd('.')}.";
        }

        if (error.Message.Split(OfType, 2) is [var before, _])
        {
            // The serializer's message quotes the name of a property.
            return $"'{JsonNamingPolicy.CamelCase.ConvertName(before.Split('\'')[^1])}' is null, but must have a value.";
        }

        return error.Path is ['$', '.', .. var path] && ValueAt(path, utf8) is { } value
            ? $"'{path}' is {value}, which is of the wrong kind."
            : error.Message;
    }

    // The serializer's paths look like telemetry.fields[0].name.
    private static string? ValueAt(string path, ReadOnlySpan<byte> utf8)
    {
        var reader = new Utf8JsonReader(utf8);
        using var json = JsonDocument.ParseValue(ref reader);
        var value = json.RootElement;
        foreach (var step in path.Replace("]", string.Empty, StringComparison.Ordinal).Split('.', '['))
        {
            if (
                value.ValueKind == JsonValueKind.Array
                && int.TryParse(step, CultureInfo.InvariantCulture, out var index)
                && index < value.GetArrayLength()
            )
            {
                value = value[index];
            }
            else if (value.ValueKind != JsonValueKind.Object || !value.TryGetProperty(step, out value))
            {
                return null;
            }
        }

        var text = value.GetRawText();
        return text.Length > LongestShown ? $"{text[..LongestShown]}…" : text;
    }

    private static void RequireKnown(JsonElement json, JsonTypeInfo type)
    {
        if (json.ValueKind != JsonValueKind.Object || type.Kind != JsonTypeInfoKind.Object)
        {
            return;
        }

        // An ignored property is listed too, but has neither a getter nor a setter.
        var properties = type.Properties.Where(property => property.Get is not null || property.Set is not null).ToList();
        foreach (var entry in json.EnumerateObject())
        {
            if (properties.Find(property => property.Name == entry.Name) is not { } known)
            {
                var names = properties.ConvertAll(property => property.Name);
                throw new JsonException(
                    $"there is no key '{entry.Name}'; known are {string.Join(", ", names)}"
                        + $"{(NearestName.Of(entry.Name, names) is { } nearest ? $" (did you mean '{nearest}'?)" : "")}."
                );
            }

            RequireKnown(entry.Value, type.Options.GetTypeInfo(known.PropertyType));
        }
    }
}
