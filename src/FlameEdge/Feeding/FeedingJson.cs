using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace FlameEdge.Feeding;

/// <summary>The source-generated JSON context for the datasets that a program feeds.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(JsonObject))]
[JsonSerializable(typeof(ReadingFields))]
[JsonSerializable(typeof(Dictionary<string, string[]>))]
internal sealed partial class FeedingJson : JsonSerializerContext;
