namespace FlameEdge.Live.Classifying;

/// <summary>What the comparison of a new model with the current one has found.</summary>
/// <param name="Fault">Why the new model may not replace the current one; null if nothing speaks against it.</param>
/// <param name="Windows">The number of windows on which the two were compared.</param>
internal sealed record TrialOutcome(string? Fault, int Windows);
