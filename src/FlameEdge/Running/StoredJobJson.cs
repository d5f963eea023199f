using System.Text.Json.Serialization;

namespace FlameEdge.Running;

/// <summary>The source-generated JSON context for the job in a run's state.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(StoredJob))]
internal sealed partial class StoredJobJson : JsonSerializerContext;
