using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.Unicode;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Control.Fleet;

/// <summary>JSON of everything agents, controllers and operators tell each other, generated ahead of time. Unknown fields are ignored, and what has a field twice is refused: readers would take different ones.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    AllowDuplicateProperties = false,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(AgentBirth))]
[JsonSerializable(typeof(AgentState))]
[JsonSerializable(typeof(AgentTask))]
[JsonSerializable(typeof(AgentMetrics))]
[JsonSerializable(typeof(AgentEvent))]
[JsonSerializable(typeof(CheckpointNote))]
[JsonSerializable(typeof(JobDocument))]
[JsonSerializable(typeof(JobStatus))]
[JsonSerializable(typeof(DesiredJob))]
[JsonSerializable(typeof(ControllerBirth))]
[JsonSerializable(typeof(ControllerConfig))]
[JsonSerializable(typeof(FleetQuestion))]
[JsonSerializable(typeof(FleetListing))]
[JsonSerializable(typeof(JobEvent))]
[JsonSerializable(typeof(JobSummary))]
[JsonSerializable(typeof(JsonElement))]
[JsonSerializable(typeof(System.Text.Json.Nodes.JsonObject))]
public sealed partial class FleetJson : JsonSerializerContext
{
    // Deeper texts are attacks on the reader, not notices.
    private static readonly JsonReaderOptions s_bounds = new() { MaxDepth = 32 };

    /// <summary>The value in <paramref name="json"/>, as another program has sent it; null where it is none, or holds what cannot be: null in a list or map, numbers below 0 or beyond 2^53.</summary>
    public static T? Read<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> type)
        where T : class => ReadStored(json, type) is { } value && NoticeValues.CanBe(value, type) ? value : null;

    /// <summary>The value in <paramref name="json"/>, as this program has stored it; null where it is none.</summary>
    internal static T? ReadStored<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            var reader = new Utf8JsonReader(json, s_bounds);
            RequireText(reader);
            return JsonSerializer.Deserialize(ref reader, type);
        }
        catch (Exception error) when (error is JsonException or NotSupportedException or ArgumentException or InvalidOperationException)
        {
            // The last two are for a repeated key, and for half a character.
            return null;
        }
    }

    /// <summary>The value as UTF-8.</summary>
    public static byte[] Write<T>(T value, JsonTypeInfo<T> type) => JsonSerializer.SerializeToUtf8Bytes(value, type);

    // A job's text is kept as a JsonElement, which accepts bytes that are no characters and throws when they are used.
    private static void RequireText(Utf8JsonReader reader)
    {
        while (reader.Read())
        {
            if (
                reader.TokenType is JsonTokenType.String or JsonTokenType.PropertyName
                && (reader.ValueIsEscaped || !Utf8.IsValid(reader.ValueSpan))
            )
            {
                _ = reader.GetString();
            }

            if (reader.CurrentDepth == 0 && reader.TokenType is not (JsonTokenType.StartObject or JsonTokenType.StartArray))
            {
                return;
            }
        }
    }
}
