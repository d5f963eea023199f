using System.Text.Json.Serialization;

namespace FlameEdge.Telemetry;

/// <summary>Why a window looks like a class that only a neighbour knows.</summary>
/// <param name="From">The neighbour's agent.</param>
/// <param name="Values">The values that have moved most, such as <c>motor.amps up, outlet_bar down</c>.</param>
internal sealed record Resemblance(string From, string Values)
{
    /// <summary>The race that the neighbour's labelled fault had.</summary>
    [JsonIgnore]
    public Race Race { get; init; }
}
