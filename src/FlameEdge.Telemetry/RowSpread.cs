namespace FlameEdge.Telemetry;

/// <summary>The least, the mean and the greatest of each value of some windows. NaN marks a value that was always missing.</summary>
/// <param name="Count">The number of windows.</param>
internal sealed record RowSpread(float[] Lows, float[] Means, float[] Highs, int Count);
