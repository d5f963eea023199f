using System.Text.Json.Serialization;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Ring;
using FlameEdge.Rounds;

namespace FlameEdge.Federated.Hybrid;

/// <summary>The state of a group's member: the model of a round or, after the sum, the group's update for that round.</summary>
internal sealed record GroupMemberState
{
    public const string Collection = "groups";

    /// <summary>Counts the models received and updates made so far. A new run of the aggregator does not reset it.</summary>
    public required RingStanding Standing { get; init; }

    /// <summary>The aggregator's number for the round.</summary>
    public required int Round { get; init; }

    /// <summary>The head that the aggregator sent with the model.</summary>
    public required ModelHead Terms { get; init; }

    /// <summary>The head that is sent with the group's mean; null before the sum.</summary>
    public UpdateHead? Part { get; init; }

    /// <summary>The verdict on each member; null before the sum.</summary>
    public List<WorkerVerdict>? Report { get; init; }

    /// <summary>The blob of the stored mean; null in a message.</summary>
    public string? Blob { get; init; }

    /// <summary>True if this state belongs to the request.</summary>
    public bool Answers(ModelRequest request) =>
        Round == request.Round && Terms.Run == request.Head.Run && Terms.Base == request.Head.Base && Terms.Ticket == request.Head.Ticket;
}

/// <summary>The head and the report that the leader sends to the members when it commits a sum.</summary>
internal sealed record GroupPart(UpdateHead Head, List<WorkerVerdict> Report);

/// <summary>Source-generated JSON for a group's state.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true
)]
[JsonSerializable(typeof(GroupMemberState))]
[JsonSerializable(typeof(GroupPart))]
internal sealed partial class HybridJson : JsonSerializerContext;
