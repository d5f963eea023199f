using System.Text.Json.Serialization;

namespace FlameEdge.Rounds;

/// <summary>What happened to a worker's update in a round.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<Verdict>))]
public enum Verdict
{
    /// <summary>The update is part of the new model.</summary>
    [JsonStringEnumMemberName("counted")]
    Counted,

    /// <summary>The update was not complete at the deadline.</summary>
    [JsonStringEnumMemberName("late")]
    Late,

    /// <summary>The worker left, or its agent was lost, before its update was complete.</summary>
    [JsonStringEnumMemberName("left")]
    Left,

    /// <summary>The worker was not present in this round.</summary>
    [JsonStringEnumMemberName("absent")]
    Absent,

    /// <summary>The update could not be counted; the reason names the cause.</summary>
    [JsonStringEnumMemberName("refused")]
    Refused,

    /// <summary>The worker's aggregator was not counted, so the update did not reach the model.</summary>
    [JsonStringEnumMemberName("unheard")]
    Unheard,

    /// <summary>The worker was not chosen for this round.</summary>
    [JsonStringEnumMemberName("not-selected")]
    NotSelected,

    /// <summary>More workers were chosen than needed, and others were faster.</summary>
    [JsonStringEnumMemberName("surplus")]
    Surplus,
}

/// <summary>The verdict on one worker's update in a round.</summary>
public sealed record WorkerVerdict
{
    /// <summary>Name of the worker.</summary>
    public required string Worker { get; init; }

    /// <summary>What happened to the worker's update.</summary>
    public required Verdict Verdict { get; init; }

    /// <summary>Why the update was not counted.</summary>
    public string? Reason { get; init; }

    /// <summary>Weight of the update, usually the worker's number of rows; 0 if it was not counted.</summary>
    public long Samples { get; init; }

    /// <summary>The worker's mean training loss.</summary>
    public double? Loss { get; init; }

    /// <summary>
    /// Seconds from sending the model until the counted update was complete at its aggregator. The members of a ring share one update.
    /// </summary>
    public double? Seconds { get; init; }

    /// <summary>In a ring below an aggregator: seconds until this member was ready for the ring's sum.</summary>
    public double? RingSeconds { get; init; }

    /// <summary>How many model versions old the update was, in an asynchronous job.</summary>
    public int? Staleness { get; init; }

    /// <summary>The aggregator that judged the update, if it was not the top one.</summary>
    public string? Via { get; init; }
}
