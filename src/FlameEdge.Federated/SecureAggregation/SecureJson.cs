using System.Text.Json.Serialization;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>Source-generated JSON for the messages of secure aggregation.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SecureMessage))]
internal sealed partial class SecureJson : JsonSerializerContext;
