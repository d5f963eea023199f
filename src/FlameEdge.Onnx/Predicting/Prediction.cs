namespace FlameEdge.Onnx.Predicting;

/// <summary>The prediction for a row.</summary>
/// <param name="Index">
/// The index of the most probable class, or of a rare one that the model favors; the lowest on a tie. It is -1 if the class depends on
/// a missing value or a failed read.
/// </param>
/// <param name="Class">The name of the class; empty if there is no class.</param>
/// <param name="Confidence">The probability of the class, in [0, 1]; 0 if there is no class.</param>
public readonly record struct Prediction(int Index, string Class, float Confidence);
