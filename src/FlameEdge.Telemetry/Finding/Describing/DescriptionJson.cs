using System.Text.Json;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Reads the members of a description, which may be missing or of any kind.</summary>
internal static class DescriptionJson
{
    /// <summary>The first of these members that an object has.</summary>
    public static JsonElement? Member(this JsonElement? holder, params ReadOnlySpan<string> keys)
    {
        foreach (var key in keys)
        {
            if (holder is { ValueKind: JsonValueKind.Object } found && found.TryGetProperty(key, out var member))
            {
                return member;
            }
        }

        return null;
    }

    /// <summary>The text of the first of these members, if it is a text, a number or a truth value.</summary>
    public static string? Text(this JsonElement? holder, params ReadOnlySpan<string> keys) =>
        holder.Member(keys) is { } member && JsonItem.IsPlain(member) ? JsonItem.TextOf(member) : null;

    /// <summary>The items of a list; an object counts as the only item.</summary>
    public static IEnumerable<JsonElement?> Items(this JsonElement? list) =>
        list switch
        {
            { ValueKind: JsonValueKind.Array } items => items.EnumerateArray().Select(static item => (JsonElement?)item),
            { ValueKind: JsonValueKind.Object } => [list],
            _ => [],
        };

    /// <summary>The members of an object.</summary>
    public static IEnumerable<(string Key, JsonElement? Value)> Members(this JsonElement? holder) =>
        holder is { ValueKind: JsonValueKind.Object } found
            ? found.EnumerateObject().Select(static member => (member.Name, (JsonElement?)member.Value))
            : [];
}
