using System.Buffers;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Federated.HeldOut;

/// <summary>The score of a model on held-out rows. It contains counts, never rows.</summary>
/// <param name="Run">The run that the model belongs to.</param>
/// <param name="Rows">Rows scored.</param>
/// <param name="Right">Rows whose class was right.</param>
/// <param name="Loss">Sum of the rows' losses, in nats; null if it is not finite.</param>
/// <param name="Matrix">The confusion matrix; null if the engine does not compute one. It may leave out small classes.</param>
internal sealed record HeldScore(string Run, long Rows, long Right, double? Loss, ConfusionMatrix? Matrix)
{
    private const string Step = "score";

    // The limit leaves room for a confusion matrix of 256 classes, which has 65 536 counts.
    private const int MaxBytes = 4 << 20;
    private const long MaxRows = 1L << 40;
    private const int MaxTrainers = 1 << 20;

    /// <summary>
    /// The error sums of each measured value. Null if the labels are classes; empty if the model's outputs are not finite.
    /// </summary>
    public IReadOnlyList<NumberSums>? Numbers { get; init; }

    /// <summary>All numbers of own loops, by name. Only they are valid then. Null if an engine has scored.</summary>
    public IReadOnlyDictionary<string, NamedSum>? Named { get; init; }

    /// <summary>The rows of own loops whose loss is not finite. A loop that gives no loss has none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long NonFiniteRows { get; init; }

    /// <summary>The score of each dataset below an aggregator; null in a trainer's message.</summary>
    public IReadOnlyDictionary<string, SiteScore>? Sites { get; init; }

    /// <summary>The number of trainers below an aggregator whose rows are in the score; 0 in a trainer's message.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Trainers { get; init; }

    /// <summary>The number of trainers below an aggregator that have no rows to score; 0 in a trainer's message.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int WithoutRows { get; init; }

    /// <summary>This score as that of one site. An own loop's accuracy is as the loop gave it.</summary>
    public SiteScore ToSite() =>
        Named is not null && NamedSum.MeansOf(Named) is var (accuracy, loss, _)
            ? new(Rows, accuracy, loss)
            : new(Rows, Numbers is null ? (double)Right / Rows : null, Loss / Rows);

    /// <summary>Creates the score of one worker.</summary>
    public static HeldScore Of(string run, EvaluationResult score) =>
        new(run, score.Samples, (long)Math.Round(score.Accuracy * score.Samples), Finite(score.Loss * score.Samples), score.Matrix)
        {
            Numbers = score.Sums,
        };

    /// <summary>The answer of a worker that has no rows to score.</summary>
    public static HeldScore None(string run) => new(run, 0, 0, null, null);

    /// <summary>Adds another worker's score to this one.</summary>
    public HeldScore Plus(HeldScore other) =>
        new(
            Run,
            Rows + other.Rows,
            Right + other.Right,
            Loss + other.Loss,
            Matrix?.Classes.Count == other.Matrix?.Classes.Count ? Matrix?.Plus(other.Matrix!) : null
        ) // The class counts are equal, so either both scores have a matrix or neither has.
        {
            NonFiniteRows = NonFiniteRows + other.NonFiniteRows,
            Numbers = Numbers?.Count == other.Numbers?.Count ? Numbers?.Zip(other.Numbers!, static (a, b) => a.Plus(b)).ToList() : [],
        };

    /// <summary>Creates the message with this score, for the model that was received in the given round.</summary>
    public Message ToMessage(int round) =>
        new()
        {
            Kind = MessageKind.Data,
            Round = round,
            Head = JsonSerializer.SerializeToUtf8Bytes(new DataHead(Step), AgreementJson.Default.DataHead),
            Body = new(JsonSerializer.SerializeToUtf8Bytes(this, HeldScoreJson.Default.HeldScore)),
        };

    /// <summary>The loss, or null if it is not finite, which JSON cannot represent.</summary>
    public static double? Finite(double? loss) => loss is { } value && double.IsFinite(value) ? loss : null;

    /// <summary>True for a message with a score.</summary>
    public static bool IsIn(Message message) => DataMessage.HeadOf(message)?.Step == Step;

    /// <summary>The score in a message.</summary>
    /// <exception cref="PayloadException">The message holds no valid score.</exception>
    public static HeldScore Read(Message message)
    {
        try
        {
            return
                message.Body.Length <= MaxBytes
                && JsonSerializer.Deserialize(message.Body.ToArray(), HeldScoreJson.Default.HeldScore)
                    is { Rows: >= 0 and <= MaxRows, Right: >= 0, NonFiniteRows: >= 0 } score
                && score is { Trainers: >= 0 and <= MaxTrainers, WithoutRows: >= 0 and <= MaxTrainers }
                && score.Right <= score.Rows
                && score.NonFiniteRows <= score.Rows
                && (score.Named is null || NamedSum.Bounded(score.Named).Count(sum => sum.Value.Rows <= score.Rows) == score.Named.Count)
                && (score.Matrix is null || score.Matrix.Rows <= score.Rows)
                && (
                    score.Numbers is null
                    || (score.Numbers.Count <= LabelSpec.MaxCount && score.Numbers.All(sums => sums?.AreOf(score.Rows) == true))
                )
                ? score
                : throw new PayloadException("the score is too large, or its counts are invalid");
        }
        catch (JsonException error)
        {
            throw new PayloadException($"not a score: {error.Message}", error);
        }
    }
}

/// <summary>Source-generated JSON for scores.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(HeldScore))]
internal sealed partial class HeldScoreJson : JsonSerializerContext;
