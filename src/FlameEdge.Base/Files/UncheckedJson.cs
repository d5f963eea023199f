using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace FlameEdge.Files;

/// <summary>Reads JSON that may be damaged or foreign, such as a stored document or a received message.</summary>
internal static class UncheckedJson
{
    /// <summary>Reads a value; null if the bytes are empty, no JSON, or JSON of another form.</summary>
    public static T? TryRead<T>(this JsonTypeInfo<T> type, ReadOnlySpan<byte> json)
        where T : class
    {
        try
        {
            return json.IsEmpty ? null : JsonSerializer.Deserialize(json, type);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
