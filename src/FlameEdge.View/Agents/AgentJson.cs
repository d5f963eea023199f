using System.Text.Json.Serialization;
using FlameEdge.View.Serving;

namespace FlameEdge.View.Agents;

/// <summary>The source-generated JSON context for agents.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    Converters = [typeof(UtcTime), typeof(FiniteNumber)]
)]
[JsonSerializable(typeof(IReadOnlyList<AgentRow>))]
internal sealed partial class AgentJson : JsonSerializerContext;
