namespace FlameEdge.Rounds;

/// <summary>Scores of a class if the model names it from a given probability on.</summary>
/// <param name="Threshold">The probability from which the class is named, above 0 and at most 1.</param>
/// <param name="Predicted">Rows whose probability of this class is at least the threshold.</param>
/// <param name="Right">Rows among them that are of this class.</param>
public sealed record ThresholdScore(double Threshold, long Predicted, long Right);
