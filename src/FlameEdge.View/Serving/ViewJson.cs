using System.Text.Json.Serialization;
using FlameEdge.View.People;

namespace FlameEdge.View.Serving;

/// <summary>The source-generated JSON context for types that every part of the page uses.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(UtcTime)]
)]
[JsonSerializable(typeof(LoginOffer))]
[JsonSerializable(typeof(LoginRequest))]
[JsonSerializable(typeof(ProblemNote))]
[JsonSerializable(typeof(Refusal))]
[JsonSerializable(typeof(StatusNote))]
internal sealed partial class ViewJson : JsonSerializerContext;
