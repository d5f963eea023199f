using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Sampling;

/// <summary>Source-generated JSON for a sampler's state.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SamplingState))]
internal sealed partial class SamplingJson : JsonSerializerContext;
