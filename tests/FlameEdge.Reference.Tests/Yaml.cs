using System.Text.Json;
using System.Text.RegularExpressions;

namespace FlameEdge.Reference.Tests;

/// <summary>Writes a schema's examples as people write them in a job file.</summary>
internal static partial class Yaml
{
    /// <summary>A key with an example, or with a list of which each example is an item.</summary>
    public static string Example(string key, JsonElement examples) =>
        key.EndsWith('s') && examples[0].TryGetProperty("name", out _)
            ? $"{key}:\n{string.Join('\n', examples.EnumerateArray().Select(example => $"  - {Flow(example)}"))}"
            : $"{key}: {Flow(examples[0])}";

    /// <summary>A value on one line.</summary>
    public static string Flow(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.Object =>
                $"{{ {string.Join(", ", value.EnumerateObject().Select(entry => $"{entry.Name}: {Flow(entry.Value)}"))} }}",
            JsonValueKind.Array => $"[{string.Join(", ", value.EnumerateArray().Select(Flow))}]",
            JsonValueKind.String when Plain().IsMatch(value.GetString()!) => value.GetString()!, // A string.
            _ => value.GetRawText(),
        };

    // Words, and what begins with a digit and is no number, such as 20% and 5m.
    [GeneratedRegex(@"^([A-Za-z][\w.-]*|[\w.+% -]*[A-Za-z%])$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Plain();
}
