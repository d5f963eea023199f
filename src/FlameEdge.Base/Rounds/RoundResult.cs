using System.Text.Json.Serialization;

namespace FlameEdge.Rounds;

/// <summary>How a round ended.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<RoundOutcome>))]
public enum RoundOutcome
{
    /// <summary>The round had its quorum, and the model has changed.</summary>
    [JsonStringEnumMemberName("completed")]
    Completed,

    /// <summary>Too few updates came before the deadline. The model stayed as it was.</summary>
    [JsonStringEnumMemberName("no-quorum")]
    NoQuorum,
}

/// <summary>The record of a round.</summary>
public sealed record RoundResult
{
    /// <summary>Number of the round, from 1. A job that only scores a model has the one round 0.</summary>
    public required int Round { get; init; }

    /// <summary>How the round ended.</summary>
    public required RoundOutcome Outcome { get; init; }

    /// <summary>Accuracy of the new model on the evaluation rows or on held-out rows, from 0 to 1.</summary>
    public double? Accuracy { get; init; }

    /// <summary>Mean loss of the new model on the same rows.</summary>
    public double? Loss { get; init; }

    /// <summary>Number of these rows.</summary>
    public int? EvaluationRows { get; init; }

    /// <summary>How many trainers these rows are from. Missing if one program has scored all rows.</summary>
    public ScoreCoverage? Coverage { get; init; }

    /// <summary><c>true</c> if own loops gave the accuracy in per cent. The record has it from 0 to 1.</summary>
    public bool? WasPercent { get; init; }

    /// <summary>Number of these rows for which an own loop gave a loss that is not finite. The mean loss leaves them out.</summary>
    public int? NonFiniteRows { get; init; }

    /// <summary>Scores of each class on these rows. Only the newest round has it.</summary>
    public ConfusionMatrix? Matrix { get; init; }

    /// <summary>Score on each dataset's held-out rows, if several have some; at most the 1,000 worst. Only the last round has it.</summary>
    public IReadOnlyDictionary<string, SiteScore>? Sites { get; init; }

    /// <summary>
    /// Errors in each label, with <c>predict: number</c>, <c>input</c> or <c>classes</c>. Earlier rounds sum up more than 8 labels as one.
    /// </summary>
    public IReadOnlyList<NumberScore>? Numbers { get; init; }

    /// <summary>The numbers that an own loop gives for the new model, apart from loss and accuracy. They are averaged by rows.</summary>
    public IReadOnlyDictionary<string, double>? Metrics { get; init; }

    /// <summary>
    /// The round whose model <c>rounds.earlyStop</c> has chosen. Only the last round has it, with that round's scores.
    /// </summary>
    public int? BestRound { get; init; }

    /// <summary>Mean training loss of the counted workers, weighted by their rows.</summary>
    public double? TrainingLoss { get; init; }

    /// <summary>ε that was spent so far, in a job with <c>privacy</c>.</summary>
    public double? Epsilon { get; init; }

    /// <summary>Euclidean norm of the new model.</summary>
    public double Norm { get; init; }

    /// <summary>Total number of rows that the counted updates were trained on.</summary>
    public long Samples { get; init; }

    /// <summary>Duration of the round.</summary>
    public double Seconds { get; init; }

    /// <summary>
    /// Seconds from the start of round 1 until this round's model was made. It includes the time between rounds, but not that of a stop.
    /// </summary>
    public double? ElapsedSeconds { get; init; }

    /// <summary>Bytes that the top aggregator received since the previous round ended.</summary>
    public long BytesUp { get; init; }

    /// <summary>Bytes that the top aggregator sent. A message to several workers counts once.</summary>
    public long BytesDown { get; init; }

    /// <summary>Bytes at each level of the graph since the previous round ended, by the name of the channel.</summary>
    public IReadOnlyDictionary<string, ChannelBytes>? Traffic { get; init; }

    /// <summary>Bytes of each worker and channel in all rounds so far. Only the newest round has it.</summary>
    public IReadOnlyList<WorkerTraffic>? WorkerTraffic { get; init; }

    /// <summary>Size of the counted updates.</summary>
    public PayloadBytes UpdateBytes { get; init; } = new(0, 0);

    /// <summary>Size of the models that were sent. A message to several workers counts once.</summary>
    public PayloadBytes ModelBytes { get; init; } = new(0, 0);

    /// <summary>SHA-256 of the model that the workers started from.</summary>
    public required string Base { get; init; }

    /// <summary>SHA-256 of the new model.</summary>
    public required string Model { get; init; }

    /// <summary>Binary logarithm of the step of the exact sum. <c>run --replay</c> needs it.</summary>
    public int StepExponent { get; init; }

    /// <summary>Largest total weight that this step allows.</summary>
    public long WeightLimit { get; init; }

    /// <summary>For observers: the score of the model that the run started from. It is not stored with the record.</summary>
    internal StartScore? Start { get; init; }

    /// <summary>For observers: true if the score is that of the run's result. It is not stored with the record.</summary>
    internal bool IsLastScore { get; init; }

    /// <summary>The record of round 0, which scores a model and leaves it as it is.</summary>
    /// <param name="model">SHA-256 of the model.</param>
    internal static RoundResult Zero(string model) =>
        new()
        {
            Round = 0,
            Outcome = RoundOutcome.Completed,
            Base = model,
            Model = model,
            Verdicts = [],
        };

    /// <summary>The record without its matrices and the bytes of each worker, which only the newest round keeps.</summary>
    internal RoundResult AsFormer() =>
        Matrix is null && Numbers is null && Sites is null && WorkerTraffic is null
            ? this
            : this with
            {
                Matrix = null,
                Sites = null,
                WorkerTraffic = null,
                Numbers = Numbers is null
                    ? null
                    : [.. NumberSummary.Brief(Numbers).Select(static number => number with { Matrix = null, Spread = null })],
            };

    /// <summary>The verdict on each worker.</summary>
    public required IReadOnlyList<WorkerVerdict> Verdicts { get; init; }
}
