namespace FlameEdge.Live.Playing;

/// <summary>One row of a recording.</summary>
/// <param name="Time">When it was measured.</param>
/// <param name="Device">The place of its device among those of the recording.</param>
/// <param name="Values">[fields], NaN if a value is missing.</param>
/// <param name="Label">The place of its label among those of the recording; 0 for none.</param>
internal readonly record struct RecordedRow(DateTimeOffset Time, int Device, double[] Values, int Label = 0);
