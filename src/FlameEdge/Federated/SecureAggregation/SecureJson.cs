using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Federated.SecureAggregation;

/// <summary>JSON of a masked round's messages, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SecureMessage))]
internal sealed partial class SecureJson : JsonSerializerContext;
