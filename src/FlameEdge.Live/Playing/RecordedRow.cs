namespace FlameEdge.Live.Playing;

/// <summary>One row of a recording.</summary>
/// <param name="Time">When it was measured.</param>
/// <param name="Device">The index of the row's device in the recording.</param>
/// <param name="Values">[fields], NaN if a value is missing.</param>
/// <param name="Label">The index of the row's label in the recording; 0 for none.</param>
internal readonly record struct RecordedRow(DateTimeOffset Time, int Device, double[] Values, int Label = 0)
{
    /// <summary>The text of each state; empty for an empty cell.</summary>
    public string[] States { get; init; } = [];
}
