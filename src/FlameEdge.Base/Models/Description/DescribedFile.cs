namespace FlameEdge.Models.Description;

/// <summary>What a model file that a run has written records about its rows.</summary>
/// <param name="Description">The columns, scale and classes that the model has learned with.</param>
/// <param name="IsPredictor">True for a <c>predictor.onnx</c>, which takes rows as they are measured.</param>
internal sealed record DescribedFile(DataDescription Description, bool IsPredictor);
