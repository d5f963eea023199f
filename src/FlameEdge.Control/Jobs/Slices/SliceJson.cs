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

/// <summary>The member that a job's document may have in addition to those of <see cref="JobDocument"/>.</summary>
internal sealed record SlicedDocument(JobSlice? Slice = null);
