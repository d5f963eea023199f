using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.Client.Devices;

/// <summary>A parsed message together with its JSON, which includes keys that this version does not know.</summary>
/// <param name="Value">What this version understands.</param>
/// <param name="Json">The complete JSON.</param>
internal sealed record Posted<T>(T Value, JsonElement Json)
    where T : class
{
    /// <summary>Parses a message. Returns null if it is not valid JSON of this type.</summary>
    public static Posted<T>? Read(ReadOnlyMemory<byte> payload, JsonTypeInfo<T> type)
    {
        try
        {
            using var document = JsonDocument.Parse(payload);
            return document.Deserialize(type) is { } value ? new(value, document.RootElement.Clone()) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
