using System.Text.Json.Serialization;

namespace FlameEdge.Control.Jobs.Slices;

/// <summary>JSON of slices, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    AllowDuplicateProperties = false,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(SlicedDocument))]
internal sealed partial class SliceJson : JsonSerializerContext;

/// <summary>What a job's document may have beside the members of <see cref="JobDocument"/>.</summary>
internal sealed record SlicedDocument(JobSlice? Slice = null);
