namespace FlameEdge.Rounds;

/// <summary>A model's score on the held-out rows of one dataset.</summary>
/// <param name="Rows">Number of these rows.</param>
/// <param name="Accuracy">Accuracy, from 0 to 1. Missing for measured values.</param>
/// <param name="Loss">Mean loss. Missing if it is not finite.</param>
public sealed record SiteScore(long Rows, double? Accuracy, double? Loss);
