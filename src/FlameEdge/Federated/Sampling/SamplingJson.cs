using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Sampling;

/// <summary>JSON of what a sampler knows, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SamplingState))]
internal sealed partial class SamplingJson : JsonSerializerContext;
