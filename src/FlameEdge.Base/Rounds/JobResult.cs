using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Rounds;

/// <summary>The record of a run: the file <c>result.json</c>.</summary>
public sealed record JobResult
{
    /// <summary>Name of the job in topics.</summary>
    public required string Job { get; init; }

    /// <summary>Name of the job, as its author wrote it.</summary>
    public required string Title { get; init; }

    /// <summary><c>completed</c> or <c>failed</c>.</summary>
    public required string State { get; init; }

    /// <summary>Why the job failed or ended early, followed by the doubts.</summary>
    public string? Reason { get; init; }

    /// <summary>Why the model may be of no use, or why its score means little. Missing if there is no doubt.</summary>
    public IReadOnlyList<string>? Doubts { get; init; }

    /// <summary>Framework, engine and instruction set of the run. Only the same ones give exactly the same model again.</summary>
    public required string Runtime { get; init; }

    /// <summary>The aggregator, if the job has several at its top.</summary>
    public string? Server { get; init; }

    /// <summary>Number of workers.</summary>
    public required int Workers { get; init; }

    /// <summary>SHA-256 of the final model.</summary>
    public required string Model { get; init; }

    /// <summary>
    /// The data that the run learned from: <c>description</c> has its classes and features, <c>datasets</c> the rows of each dataset.
    /// </summary>
    public JsonElement? Data { get; init; }

    /// <summary>All features, ranked by their share of the gains of boosted trees, the largest first. Missing for other models.</summary>
    public IReadOnlyList<FeatureShare>? Importance { get; init; }

    /// <summary>The workers that delayed the rounds, the worst first; at most ten. Missing if there are none.</summary>
    public IReadOnlyList<WorkerDelay>? Delays { get; init; }

    /// <summary>All rounds.</summary>
    public required IReadOnlyList<RoundResult> Rounds { get; init; }

    /// <summary>Accuracy of the learned model that the run started from, on this run's rows.</summary>
    public double? FormerAccuracy { get; init; }

    /// <summary>How many trainers have scored that model. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? FormerCoverage { get; init; }

    /// <summary>Errors of that model in each measured value, on this run's rows.</summary>
    public IReadOnlyList<NumberScore>? FormerNumbers { get; init; }

    /// <summary>Reads a result file.</summary>
    /// <exception cref="DatasetException">The file is missing or is no result.</exception>
    public static JobResult Read(string path)
    {
        try
        {
            return JsonSerializer.Deserialize(JsonFile.ReadUtf8(path), RoundsJson.Default.JobResult) is { } result && result.IsWhole()
                ? result
                : throw new JsonException("rounds or verdicts are missing, or a round occurs twice.");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new DatasetException(
                $"{path} is not a result of a run: {error.Message.ReplaceLineEndings(" ")} Give the result.json of a former run.",
                error
            );
        }
    }

    private bool IsWhole() =>
        Rounds.All(round => round?.Verdicts.All(verdict => verdict is not null) == true)
        && Rounds.Select(round => round.Round).Distinct().Count() == Rounds.Count;
}

/// <summary>JSON of results, source-generated.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    WriteIndented = true,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(JobResult))]
[JsonSerializable(typeof(IReadOnlyList<JobResult>))]
[JsonSerializable(typeof(RoundResult))]
[JsonSerializable(typeof(IReadOnlyList<WorkerVerdict>))]
internal sealed partial class RoundsJson : JsonSerializerContext;
