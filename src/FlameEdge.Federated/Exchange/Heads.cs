using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Exchange;

/// <summary>Head of a <see cref="MessageKind.Model"/>: the terms of the round. The body is the model.</summary>
internal sealed record ModelHead
{
    /// <summary>The aggregator's run. Each run has its own history.</summary>
    public required string Run { get; init; }

    /// <summary>SHA-256 of the model's values after decoding.</summary>
    public required string Base { get; init; }

    /// <summary>SHA-256 of the model to which the body is applied as a change; null if the body is the whole model.</summary>
    public string? Against { get; init; }

    /// <summary>Seconds left to answer, measured from arrival on the receiver's clock.</summary>
    public required double RemainingSeconds { get; init; }

    /// <summary>In an asynchronous job, the number of this request to the worker; otherwise 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Ticket { get; init; }

    /// <summary>The number of the coordinator's plan that the round follows; 0 without a coordinator.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Plan { get; init; }

    /// <summary>True for the last model of a job. Workers score it on their held-out rows and do not train it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ScoreOnly { get; init; }

    /// <summary>With the last model: the replicas that are asked for its score. They divide the trainers that they share.</summary>
    public IReadOnlyList<string>? Replicas { get; init; }

    /// <summary>True if trainers also learn from their held-out rows, and send no score.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool WithHeldOut { get; init; }

    /// <summary>Set if a replica gets the model again to take over its group; null otherwise.</summary>
    public Takeover? Takeover { get; init; }

    /// <summary>The layout of the updates; null if it is that of the model.</summary>
    public UpdateForm? Update { get; init; }

    /// <summary>Workers train on rows with at least this loss, in nats; null without a sampler.</summary>
    public double? LossThreshold { get; init; }

    /// <summary>Seconds until the sampler's deadline, including the upload; null if there is none.</summary>
    public double? PaceSeconds { get; init; }

    public required int StepExponent { get; init; }

    public required long WeightLimit { get; init; }

    public required float LargestValue { get; init; }

    /// <summary>The index of the first running statistic and their number; null for a model without any.</summary>
    public int[]? Statistics { get; init; }

    /// <summary>The W3C trace context of the round; null if the round is not traced.</summary>
    public string? Traceparent { get; init; }

    [JsonIgnore]
    public SumStep Step =>
        new(StepExponent, WeightLimit, LargestValue) { Statistics = Statistics is [var from, var count] ? new(from, count) : default };
}

/// <summary>Head of a <see cref="MessageKind.Update"/>. It describes how the delta in the body was made.</summary>
internal sealed record UpdateHead
{
    public required string Run { get; init; }

    /// <summary>SHA-256 of the model the delta starts from.</summary>
    public required string Base { get; init; }

    /// <summary>The ticket of the request that the update answers.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Ticket { get; init; }

    /// <summary>The plan number of the request that the update answers.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Plan { get; init; }

    /// <summary>Seconds of training, including the wait for a processor; null if no feature uses them.</summary>
    public double? Trained { get; init; }

    /// <summary>How long the worker has waited for a core; null if it has not.</summary>
    public CoreTime? Cores { get; init; }

    /// <summary>The delta's weight: the number of samples, or 1 if the job's optimizer weights all clients equally.</summary>
    public required long Samples { get; init; }

    /// <summary>Mean training loss, nats.</summary>
    public double? Loss { get; init; }

    /// <summary>Mean of the squared losses of the worker's rows under the received model; null if no selector uses it.</summary>
    public double? SquaredLoss { get; init; }

    /// <summary>The losses that the sampler needs; null without a sampler.</summary>
    public Sampling.FedBalancerReport? Sampled { get; init; }

    /// <summary>Which attempt at the round a masked update belongs to; null for a plain one.</summary>
    public string? Attempt { get; init; }

    /// <summary>True if the verdicts of the workers below are sent first, as a <see cref="MessageKind.Report"/>.</summary>
    public bool HasReport { get; init; }

    /// <summary>The trace context of the training within the round's trace; null if the round is not traced.</summary>
    public string? Traceparent { get; init; }
}

/// <summary>Head of a <see cref="MessageKind.Verdict"/>. Only this answer confirms that the receiver accepted an update.</summary>
internal sealed record VerdictHead(string Answer, string? Reason)
{
    /// <summary>
    /// Notices to a worker that has sent no update: it takes no part in this round, or the round already has enough updates.
    /// </summary>
    public const string NotSelected = "not selected",
        NotNeeded = "not needed";

    /// <summary>Answer to an update whose report arrived before the receiver restarted. Both are requested again.</summary>
    public const string Unreported = "without its report";

    /// <summary>Seconds that the model and the update spent in transfer, for a client whose sampler uses them; otherwise null.</summary>
    public double? OnTheWay { get; init; }
}

/// <summary>Head of a <see cref="MessageKind.End"/>. If a job with own loops has completed, the body is its result.</summary>
internal sealed record EndHead(string Run, string State, string? Reason);

/// <summary>Source-generated JSON for the heads of messages and for stored state.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(ModelHead))]
[JsonSerializable(typeof(UpdateHead))]
[JsonSerializable(typeof(VerdictHead))]
[JsonSerializable(typeof(EndHead))]
[JsonSerializable(typeof(StoredUpdate))]
[JsonSerializable(typeof(OutboxEntry))]
[JsonSerializable(typeof(Checkpoint))]
[JsonSerializable(typeof(CheckpointBlobs))]
[JsonSerializable(typeof(MiddleAggregatorState))]
[JsonSerializable(typeof(SnapshotHead))]
[JsonSerializable(typeof(System.Text.Json.JsonElement))]
[JsonSerializable(typeof(RoundResult))]
[JsonSerializable(typeof(List<WorkerVerdict>))]
[JsonSerializable(typeof(TrafficReport))]
internal sealed partial class FederatedJson : JsonSerializerContext
{
    public static byte[] Write<T>(T value, JsonTypeInfo<T> type) => JsonSerializer.SerializeToUtf8Bytes(value, type);

    /// <exception cref="PayloadException">The bytes are not the JSON of a <typeparamref name="T"/>.</exception>
    public static T Read<T>(ReadOnlySpan<byte> json, JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize(json, type) ?? throw new PayloadException($"null where a {typeof(T).Name} was expected");
        }
        catch (JsonException error)
        {
            throw new PayloadException($"not a {typeof(T).Name}: {error.Message}", error);
        }
    }
}
