using System.Text.Json;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Lists the paths in a JSON message, for a warning. Each path is tested first, so that it works in the settings.</summary>
internal static class JsonNames
{
    private const int Deepest = 6;

    // Trying a path takes longer with each level.
    private const int MaxDots = 12;

    /// <summary>The paths of the numbers in an object.</summary>
    public static IEnumerable<string> OfNumbers(JsonElement root) =>
        Tried(Paths(root, null, Deepest, IsNumber)).Where(path => IsValue(path, new JsonPath(path).Locate(root)));

    /// <summary>The paths of the texts and numbers in an object.</summary>
    public static IEnumerable<string> OfTexts(JsonElement root) =>
        Tried(Paths(root, null, Deepest, IsText)).Where(path => IsText(new JsonPath(path).Find(root)));

    /// <summary>The paths of the numbers in one named item, for a message that is a list.</summary>
    public static IEnumerable<string> OfItem(JsonElement item, string level) =>
        Tried(Paths(item, level, Deepest - 1, IsNumber)).Where(path => IsValue(path, InItem(new(path), item, level)));

    private static JsonHit? InItem(JsonPath path, JsonElement item, string level) =>
        path.Locate(item) ?? path.InNamed(item) ?? path.InItem(item, level);

    private static bool IsValue(string path, JsonHit? hit) =>
        !path.EndsWith(".id", StringComparison.Ordinal) && IsNumber(hit?.Unwrapped.Element);

    private static IEnumerable<string> Tried(IEnumerable<string> paths) =>
        paths.Take(AbsentField.MaxNames).Where(static path => TelemetryChecks.IsName(path) && path.AsSpan().Count('.') <= MaxDots);

    private static IEnumerable<string> Paths(JsonElement element, string? path, int depth, Func<JsonElement?, bool> fits)
    {
        if (depth < 0 || path?.Length > TelemetryChecks.LongestName)
        {
            return [];
        }

        return element.ValueKind switch
        {
            _ when path is not null && fits(element) => [path],
            JsonValueKind.Object => element
                .EnumerateObject()
                .SelectMany(property => Paths(property.Value, path is null ? property.Name : $"{path}.{property.Name}", depth - 1, fits)),
            JsonValueKind.Array => element
                .EnumerateArray()
                .SelectMany((item, place) => Paths(item, $"{path}.{LevelOf(item, place)}", depth - 1, fits)),
            _ => [],
        };
    }

    private static string LevelOf(JsonElement item, int place) => JsonItem.NameOf(item) is { } name ? JsonItem.LevelOf(name) : $"{place}";

    private static bool IsNumber(JsonElement? found) =>
        found is { } element
        && (
            element.ValueKind == JsonValueKind.Array
                ? element.GetArrayLength() > 0 && element.EnumerateArray().All(static part => ReadingValue.Of(part) is not null)
                : ReadingValue.Of(element) is not null
        );

    private static bool IsText(JsonElement? found) => found?.ValueKind is JsonValueKind.String or JsonValueKind.Number;
}
