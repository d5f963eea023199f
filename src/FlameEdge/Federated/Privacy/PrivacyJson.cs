using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Privacy;

/// <summary>JSON of a client's privacy ledger, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PrivacySpent))]
internal sealed partial class PrivacyJson : JsonSerializerContext;
