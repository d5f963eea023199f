namespace FlameEdge.Live.Playing.Scoring;

/// <summary>The result of a replay for one known fault.</summary>
/// <param name="Fault">The fault.</param>
/// <param name="Windows">The windows in it that count. Without one, no alarm can find it.</param>
/// <param name="FoundAt">The first post of an alarm in it; null if it was missed.</param>
/// <param name="Chance">The probability that the device's posts find it if all are moved by one random time.</param>
internal sealed record ScoredFault(KnownFault Fault, long Windows, DateTimeOffset? FoundAt, double Chance);
