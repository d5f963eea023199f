using System.Text.Json.Serialization;
using FlameEdge.View.Serving;

namespace FlameEdge.View.Jobs;

/// <summary>The source-generated JSON context for jobs.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    Converters = [typeof(UtcTime), typeof(FiniteNumber)]
)]
[JsonSerializable(typeof(JobRequest))]
[JsonSerializable(typeof(JobFile))]
[JsonSerializable(typeof(LearnRequest))]
[JsonSerializable(typeof(JobName))]
[JsonSerializable(typeof(IReadOnlyList<JobRow>))]
[JsonSerializable(typeof(IReadOnlyList<JobWorker>))]
[JsonSerializable(typeof(JobRow))]
[JsonSerializable(typeof(PlanRow))]
[JsonSerializable(typeof(JobChanges))]
[JsonSerializable(typeof(JobProblems))]
internal sealed partial class JobJson : JsonSerializerContext;
