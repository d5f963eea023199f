using System.Text.Json.Serialization;
using FlameEdge.Models;

namespace FlameEdge.Running;

/// <summary>The content of <c>personal/WORKER.json</c>, which describes a client's own model.</summary>
/// <param name="Kind">How it was made.</param>
/// <param name="Own">Its score on the client's held-out rows; null if there are none.</param>
/// <param name="Shared">The last shared model's score on them.</param>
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
