using System.Text.Json.Serialization;

namespace FlameEdge.Live.Notifying;

/// <summary>JSON of what is stored, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(AlarmRecord))]
[JsonSerializable(typeof(StoredQueue))]
internal sealed partial class NotifyJson : JsonSerializerContext;
