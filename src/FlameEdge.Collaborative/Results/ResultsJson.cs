using System.Text.Json.Serialization;

namespace FlameEdge.Collaborative.Results;

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    WriteIndented = true,
    RespectNullableAnnotations = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SiteSummary))]
[JsonSerializable(typeof(StoredLoans))]
internal sealed partial class ResultsJson : JsonSerializerContext;
