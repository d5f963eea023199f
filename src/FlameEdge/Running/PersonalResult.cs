using System.Text.Json.Serialization;
using FlameEdge.Models;

namespace FlameEdge.Running;

/// <summary>The content of <c>personal/WORKER.json</c>, which describes a client's own model.</summary>
/// <param name="Kind">The method that made the client's model.</param>
/// <param name="Own">The score of the client's model on its held-out rows; null if there are none.</param>
/// <param name="Shared">The score of the last shared model on the same rows.</param>
internal sealed record PersonalResult(string Kind, EvaluationResult? Own, EvaluationResult? Shared);

/// <summary>The source-generated JSON context for personal results.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    WriteIndented = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(PersonalResult))]
internal sealed partial class PersonalJson : JsonSerializerContext;
