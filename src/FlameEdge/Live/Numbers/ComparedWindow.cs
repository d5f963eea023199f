namespace FlameEdge.Live.Numbers;

/// <summary>The measured and predicted values of a window: one for each label, NaN if missing.</summary>
/// <param name="Measured">The means over the window.</param>
/// <param name="Expected">What the model gives for this window.</param>
/// <param name="Forecast">What it gives for later; null for a model that does not look ahead.</param>
internal sealed record ComparedWindow(float[] Measured, float[] Expected, float[]? Forecast)
{
    /// <summary>How much more was measured than expected.</summary>
    public float[] Differences => [.. Measured.Zip(Expected, static (measured, expected) => measured - expected)];
}
