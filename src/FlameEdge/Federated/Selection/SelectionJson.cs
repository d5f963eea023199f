using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Selection;

/// <summary>JSON of what a selector knows, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(SelectionState))]
internal sealed partial class SelectionJson : JsonSerializerContext;
