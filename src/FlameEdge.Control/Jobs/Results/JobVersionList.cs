using System.Text.Json.Serialization;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>All results and versions of a job. It may not fit a retained message, so tools fetch it by its hash.</summary>
internal sealed record JobVersionList(IReadOnlyList<ListedResult> Results);

/// <summary>A result, with the content of the model that <c>job show --out</c> writes for it.</summary>
/// <param name="Name">Its first top worker, whose name is also its folder.</param>
/// <param name="Versions">The newest first.</param>
internal sealed record ListedResult(string Name, IReadOnlyList<JobVersion> Versions)
{
    public string? Group { get; init; }

    /// <summary>The name of that model; null for the checkpoint of a run that has left no version.</summary>
    public string? Version { get; init; }

    public string? Document { get; init; }

    public string? Checkpoint { get; init; }

    public string? Predictor { get; init; }

    [JsonIgnore]
    public bool HasModel => (Checkpoint ?? Predictor) is not null;

    /// <summary>This result with one of its versions as the model.</summary>
    public ListedResult With(JobVersion version) =>
        this with
        {
            Version = version.Name,
            Document = version.Document,
            Checkpoint = version.Checkpoint,
            Predictor = version.Predictor,
        };
}

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(JobVersionList))]
internal sealed partial class VersionJson : JsonSerializerContext;
