using System.Globalization;
using System.Text.Json;

namespace FlameEdge.Telemetry;

/// <summary>Finds a field in a JSON message: <c>vibration.x</c>, or <c>current.0</c> for the first value of an array.</summary>
internal sealed class JsonPath(string text)
{
    private const int ShownNames = 12;
    private const int ShownLevels = 4;
    private readonly string[] levels = text.Split('.');

    /// <summary>The value; null where the message has none there. A name that holds dots itself is found too.</summary>
    public JsonElement? Find(JsonElement root)
    {
        if (levels.Length > 1 && root.ValueKind == JsonValueKind.Object && root.TryGetProperty(text, out var dotted))
        {
            return dotted;
        }

        foreach (var level in levels)
        {
            if (root.ValueKind == JsonValueKind.Array && int.TryParse(level, NumberStyles.None, CultureInfo.InvariantCulture, out var index) && index < root.GetArrayLength())
            {
                root = root[index];
            }
            else if (root.ValueKind != JsonValueKind.Object || !root.TryGetProperty(level, out root))
            {
                return null;
            }
        }

        return root;
    }

    /// <summary>The fields that a message has, for a warning.</summary>
    public static IReadOnlyList<string> NamesIn(JsonElement root) => [.. Names(root, string.Empty, ShownLevels).Take(ShownNames)];

    private static IEnumerable<string> Names(JsonElement element, string path, int levels) => element.ValueKind == JsonValueKind.Object && levels > 0
        ? element.EnumerateObject().SelectMany(property => Names(property.Value, path.Length == 0 ? property.Name : $"{path}.{property.Name}", levels - 1))
        : [path];
}
