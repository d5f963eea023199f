namespace FlameEdge.Models.Description;

/// <summary>What a model file that a run has written records about its rows.</summary>
/// <param name="Description">The columns, scale and classes that the model has learned with.</param>
/// <param name="IsPredictor">True for a <c>predictor.onnx</c>, which takes rows as they are measured.</param>
internal sealed record DescribedFile(DataDescription Description, bool IsPredictor)
{
    /// <summary>An agent lists this under <c>supports</c> if it reads rows as such a file asks, and runs jobs without rounds.</summary>
    public const string Support = "model-files";
}
