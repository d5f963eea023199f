using System.Text.Json.Serialization;

namespace FlameEdge.Control.Jobs.Problems;

/// <summary>Source-generated JSON for the stored problems.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(ProblemRecord))]
internal sealed partial class ProblemJson : JsonSerializerContext;
