using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Coordination;

/// <summary>Source-generated JSON for plans and their measurements.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(CoordinationMessage))]
[JsonSerializable(typeof(CoordinatorState))]
[JsonSerializable(typeof(FollowedPlan))]
internal sealed partial class PlanJson : JsonSerializerContext;
