using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Ring;

/// <summary>A member's contribution to a sum.</summary>
/// <param name="Values">The member's change to the model.</param>
/// <param name="Samples">The weight of the change.</param>
/// <param name="Loss">Mean training loss, in nats; null if there is none.</param>
internal sealed record RingChange(float[] Values, long Samples, double? Loss)
{
    /// <summary>The places of the model's running statistics.</summary>
    public StatisticsRange Statistics { get; init; }

    /// <summary>How long the member has waited for a core; null if it has not.</summary>
    public CoreTime? Cores { get; init; }
}
