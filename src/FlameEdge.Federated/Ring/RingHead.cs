using System.Text.Json.Serialization;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Ring;

/// <summary>Head of a <see cref="Channels.MessageKind.Ring"/>: one step of the protocol, and the sender's progress.</summary>
internal sealed record RingHead
{
    /// <summary>To the coordinator: reports the sender's progress, and whether its change is ready.</summary>
    public const string Here = "here";

    /// <summary>To all members: asks them to report their progress.</summary>
    public const string Call = "call";

    /// <summary>To a member that is ahead: requests its snapshot.</summary>
    public const string Want = "want";

    /// <summary>The body is the sender's snapshot.</summary>
    public const string State = "state";

    /// <summary>The body is a snapshot with a new model from the aggregator. The receiver forwards it to the next member.</summary>
    public const string Pass = "pass";

    /// <summary>From the coordinator: begins a sum. The body lists the members and their weights.</summary>
    public const string Begin = "begin";

    /// <summary>To the right neighbour: a range of the sum, in the body.</summary>
    public const string Part = "part";

    /// <summary>To the coordinator: the sender's sum is complete and has this hash.</summary>
    public const string Done = "done";

    /// <summary>To the coordinator: the sender's left neighbour sent an invalid part.</summary>
    public const string Broken = "broken";

    /// <summary>From the coordinator: all sums are equal, and the body holds the result.</summary>
    public const string Commit = "commit";

    /// <summary>The kind of the message, one of the constants above.</summary>
    public required string Kind { get; init; }

    /// <summary>The sender's progress.</summary>
    public required RingStanding Standing { get; init; }

    /// <summary>The number of the attempt at a sum. In <see cref="Here"/>, the highest number that the sender has seen.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Order { get; init; }

    /// <summary>The sequence number of the sender's report. The highest number wins, regardless of the order of arrival.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Number { get; init; }

    /// <summary>The coordinator of the attempt.</summary>
    public string? Coordinator { get; init; }

    /// <summary>The step of the schedule a part belongs to.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Step { get; init; }

    /// <summary>SHA-256 of a complete sum, or of the state after a commit.</summary>
    public string? Hash { get; init; }

    /// <summary>The run that a commit belongs to. The first commit names the run.</summary>
    public string? Run { get; init; }

    /// <summary>The sender's weight.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long Samples { get; init; }

    /// <summary>True if the sender's change is ready to be summed.</summary>
    public bool IsReady { get; init; }

    /// <summary>The reason why the sender has no usable change.</summary>
    public string? Refusal { get; init; }

    /// <summary>Mean training loss, nats.</summary>
    public double? Loss { get; init; }

    /// <summary>How long the member has waited for a core; null if it has not.</summary>
    public CoreTime? Cores { get; init; }

    /// <summary>In <see cref="Done"/>, the bytes that the sender has sent in the ring since its last such message.</summary>
    public long? Sent { get; init; }

    /// <summary>In <see cref="Done"/>, the bytes that it has received in that time.</summary>
    public long? Received { get; init; }

    /// <summary>In <see cref="Done"/>, true if the sender reaches a member only through the broker; otherwise null.</summary>
    public bool? HasDetour { get; init; }
}

/// <summary>Source-generated JSON for the ring's messages.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true
)]
[JsonSerializable(typeof(RingHead))]
[JsonSerializable(typeof(Dictionary<string, long>))]
[JsonSerializable(typeof(List<RoundResult>))]
[JsonSerializable(typeof(List<WorkerVerdict>))]
internal sealed partial class RingJson : JsonSerializerContext;
