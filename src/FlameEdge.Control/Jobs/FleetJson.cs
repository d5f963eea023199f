using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.Unicode;
using FlameEdge.Control.Jobs;

namespace FlameEdge.Control.Fleet;

/// <summary>
/// Source-generated JSON for the messages between agents, controllers and operators. Unknown fields are ignored. A message with a repeated
/// field is rejected, because readers could take different values.
/// </summary>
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
[JsonSerializable(typeof(ProblemList))]
[JsonSerializable(typeof(JobEvent))]
[JsonSerializable(typeof(JobSummary))]
[JsonSerializable(typeof(JsonElement))]
[JsonSerializable(typeof(System.Text.Json.Nodes.JsonObject))]
internal sealed partial class FleetJson : JsonSerializerContext
{
    // No valid message is nested deeper. The limit protects the reader from attacks.
    private static readonly JsonReaderOptions s_bounds = new() { MaxDepth = 32 };

    /// <summary>
    /// Reads <paramref name="json"/> from another program. Returns null if it is invalid, has null in a list or map, or has a number below
    /// 0 or above 2^53.
    /// </summary>
    public static T? Read<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> type)
        where T : class => ReadStored(json, type) is { } value && NoticeValues.CanBe(value, type) ? value : null;

    /// <summary>Reads <paramref name="json"/> that this program has stored. Returns null if it is invalid.</summary>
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
            // The last two exception types are thrown for a repeated key and for an incomplete character.
            return null;
        }
    }

    /// <summary>The value as UTF-8.</summary>
    public static byte[] Write<T>(T value, JsonTypeInfo<T> type) => JsonSerializer.SerializeToUtf8Bytes(value, type);

    // A job's text is kept as a JsonElement, which accepts invalid UTF-8 and throws only when the text is used.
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
