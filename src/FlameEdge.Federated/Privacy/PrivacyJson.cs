using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Privacy;

/// <summary>Source-generated JSON for a client's privacy ledger.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PrivacySpent))]
internal sealed partial class PrivacyJson : JsonSerializerContext;
