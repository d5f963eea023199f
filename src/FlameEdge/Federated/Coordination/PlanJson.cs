using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Federated.Coordination;

/// <summary>JSON of plans and what they follow from, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(CoordinationMessage))]
[JsonSerializable(typeof(CoordinatorState))]
[JsonSerializable(typeof(FollowedPlan))]
internal sealed partial class PlanJson : JsonSerializerContext;
