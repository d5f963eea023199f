using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Selection;

/// <summary>Source-generated JSON for a selector's state.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SelectionState))]
internal sealed partial class SelectionJson : JsonSerializerContext;
