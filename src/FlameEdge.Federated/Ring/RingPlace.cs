using FlameEdge.Federated.Exchange;

namespace FlameEdge.Federated.Ring;

/// <summary>The last known status of a ring's member.</summary>
/// <param name="Standing">The member's progress.</param>
/// <param name="Incarnation">The incarnation that sent the report.</param>
/// <param name="Samples">Its weight in the coming sum.</param>
/// <param name="IsReady">True if its change is ready.</param>
/// <param name="Refusal">The reason why it has no usable change; otherwise null.</param>
/// <param name="Loss">Mean training loss, nats.</param>
/// <param name="Number">The sequence number of the report.</param>
/// <param name="IsReported">True if the member reported this status; false if it is only expected after a commit.</param>
internal sealed record RingPlace(
    RingStanding Standing,
    long Incarnation,
    long Samples,
    bool IsReady,
    string? Refusal,
    double? Loss,
    int Number = 0,
    bool IsReported = true
)
{
    /// <summary>How long the member has waited for a core; null if it has not.</summary>
    public CoreTime? Cores { get; init; }
}
