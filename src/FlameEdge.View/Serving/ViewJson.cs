using System.Text.Json.Serialization;

namespace FlameEdge.View.Serving;

/// <summary>JSON that every part of the page needs, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(UtcTime)]
)]
[JsonSerializable(typeof(Refusal))]
[JsonSerializable(typeof(StatusNote))]
internal sealed partial class ViewJson : JsonSerializerContext;
