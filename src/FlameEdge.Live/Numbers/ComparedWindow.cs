namespace FlameEdge.Live.Numbers;

/// <summary>The measured and predicted values of a window: one for each label, NaN if missing.</summary>
/// <param name="Measured">The means over the window.</param>
/// <param name="Expected">The model's prediction for this window.</param>
/// <param name="Forecast">The model's prediction for a later time; null for a model that does not predict ahead.</param>
internal sealed record ComparedWindow(float[] Measured, float[] Expected, float[]? Forecast)
{
    /// <summary>Each measured value minus its expected value.</summary>
    public float[] Differences => [.. Measured.Zip(Expected, static (measured, expected) => measured - expected)];
}
