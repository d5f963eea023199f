using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace FlameEdge.Reference.Tests;

/// <summary>What an editor does with a JSON Schema: as much of it as our schemas use.</summary>
internal sealed class SchemaCheck(JsonElement root)
{
    /// <summary>The places where a value breaks the schema; none where it keeps to it.</summary>
    public IEnumerable<string> Faults(JsonNode? value) => Faults(root, value, "$");

    /// <summary>The same for one element of the schema.</summary>
    public IEnumerable<string> Faults(string element, JsonNode? value) =>
        Faults(root.GetProperty("$defs").GetProperty(element), value, element);

    private IEnumerable<string> Faults(JsonElement schema, JsonNode? value, string at) =>
        schema.ValueKind is JsonValueKind.True ? []
        : schema.ValueKind is JsonValueKind.False ? [$"{at}: no such key"]
        : schema.EnumerateObject().SelectMany(rule => Faults(schema, rule, value, at));

    private IEnumerable<string> Faults(JsonElement schema, JsonProperty rule, JsonNode? value, string at)
    {
        switch (rule.Name)
        {
            case "$ref":
                return Faults(root.GetProperty("$defs").GetProperty(rule.Value.GetString()!.Split('/')[^1]), value, at); // It is a text.
            case "anyOf":
                var choices = rule.Value.EnumerateArray().Select(choice => Faults(choice, value, at).ToList()).ToList();
                return choices.Exists(faults => faults.Count == 0)
                    ? []
                    // There are some.
                    : choices.MaxBy(faults => faults.Count(fault => !fault.StartsWith($"{at}:", StringComparison.Ordinal)))!;
            case "properties":
                return value is JsonObject mapping
                    ? mapping.SelectMany(entry => FaultsOf(schema, entry.Key, entry.Value, $"{at}.{entry.Key}"))
                    : [];
            case "additionalProperties" when !schema.TryGetProperty("properties", out _):
                return value is JsonObject texts ? texts.SelectMany(entry => Faults(rule.Value, entry.Value, $"{at}.{entry.Key}")) : [];
            case "items":
                return value is JsonArray list ? list.SelectMany((item, index) => Faults(rule.Value, item, $"{at}[{index}]")) : [];
            case "not":
                return Faults(rule.Value, value, at).Any() ? [] : [$"{at}: {value} is taken"];
            default:
                return Keeps(rule, value) ? [] : [$"{at}: {value?.ToJsonString()} breaks {rule}"];
        }
    }

    private IEnumerable<string> FaultsOf(JsonElement schema, string key, JsonNode? value, string at) =>
        schema.GetProperty("properties").TryGetProperty(key, out var known) ? Faults(known, value, at)
        : schema.TryGetProperty("patternProperties", out var patterns)
        && patterns.EnumerateObject().Any(pattern => Matches(key, pattern.Name))
            ? []
        : schema.TryGetProperty("additionalProperties", out var others) ? Faults(others, value, at)
        : [];

    private static bool Keeps(JsonProperty rule, JsonNode? value) =>
        rule.Name switch
        {
            "type" => rule.Value.ValueKind == JsonValueKind.Array
                ? rule.Value.EnumerateArray().Any(type => Is(type.GetString(), value))
                : Is(rule.Value.GetString(), value),
            "enum" => rule.Value.EnumerateArray().Any(word => word.ToString() == value?.ToString()),
            "const" => rule.Value.ToString() == value?.ToString(),
            "pattern" => !Is("string", value) || Matches(value!.ToString(), rule.Value.GetString()!), // A text, and a rule has one.
            // Names.
            "required" => value is not JsonObject mapping || rule.Value.EnumerateArray().All(key => mapping.ContainsKey(key.GetString()!)),
            "minimum" => NumberOf(value) is not { } number || number >= rule.Value.GetDouble(),
            "maximum" => NumberOf(value) is not { } number || number <= rule.Value.GetDouble(),
            "exclusiveMinimum" => NumberOf(value) is not { } number || number > rule.Value.GetDouble(),
            "exclusiveMaximum" => NumberOf(value) is not { } number || number < rule.Value.GetDouble(),
            "minItems" => value is not JsonArray list || list.Count >= rule.Value.GetInt32(),
            "maxItems" => value is not JsonArray list || list.Count <= rule.Value.GetInt32(),
            "maxLength" => !Is("string", value) || value!.ToString().Length <= rule.Value.GetInt32(), // A text.
            "uniqueItems" => value is not JsonArray list || list.Select(item => item?.ToJsonString()).Distinct().Count() == list.Count,
            "description" or "title" or "default" or "examples" or "patternProperties" or "additionalProperties" or "$schema" or "$defs" =>
                true,
            _ => throw new NotSupportedException($"the check does not know '{rule.Name}'; add it here"),
        };

    private static bool Is(string? type, JsonNode? value) =>
        type switch
        {
            "object" => value is JsonObject,
            "array" => value is JsonArray,
            "string" => value?.GetValueKind() == JsonValueKind.String,
            "boolean" => value?.GetValueKind() is JsonValueKind.True or JsonValueKind.False,
            "integer" => NumberOf(value) is { } number && number == Math.Floor(number),
            _ => NumberOf(value) is not null,
        };

    private static double? NumberOf(JsonNode? value) =>
        value?.GetValueKind() == JsonValueKind.Number ? double.Parse(value.ToJsonString(), CultureInfo.InvariantCulture) : null;

    private static bool Matches(string text, string pattern) => Regex.IsMatch(text, pattern, RegexOptions.None, TimeSpan.FromSeconds(1));
}
