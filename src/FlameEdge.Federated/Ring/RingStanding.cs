namespace FlameEdge.Federated.Ring;

/// <summary>The progress of a ring's member.</summary>
/// <param name="Run">The run it belongs to; empty before the first sum.</param>
/// <param name="Round">The number of finished rounds. Below an aggregator, the number of models received plus updates made.</param>
/// <param name="Base">Identifies the member's current values by their SHA-256.</param>
internal sealed record RingStanding(string Run, int Round, string Base);
