namespace FlameEdge.Live.Playing.Scoring;

/// <summary>The result of a replay for one known fault.</summary>
/// <param name="Fault">The fault.</param>
/// <param name="Windows">The number of scored windows in the fault. Without any, no alarm can find the fault.</param>
/// <param name="FoundAt">When the first alarm during the fault was published; null if the fault was missed.</param>
/// <param name="Chance">The probability that the device's alarms find the fault if all are shifted by one random time.</param>
internal sealed record ScoredFault(KnownFault Fault, long Windows, DateTimeOffset? FoundAt, double Chance);
