using System.Text.Json.Serialization;

namespace FlameEdge.Live.Notifying;

/// <summary>Source-generated JSON for the stored alarm records and queues.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(AlarmRecord))]
[JsonSerializable(typeof(StoredQueue))]
[JsonSerializable(typeof(string))]
internal sealed partial class NotifyJson : JsonSerializerContext;
