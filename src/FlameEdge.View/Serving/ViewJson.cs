using System.Text.Json.Serialization;

namespace FlameEdge.View.Serving;

/// <summary>The source-generated JSON context for types that every part of the page uses.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(UtcTime)]
)]
[JsonSerializable(typeof(Refusal))]
[JsonSerializable(typeof(StatusNote))]
internal sealed partial class ViewJson : JsonSerializerContext;
