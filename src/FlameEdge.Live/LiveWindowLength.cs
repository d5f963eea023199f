namespace FlameEdge.Live;

/// <summary>How many samples make a window of a dataset.</summary>
internal sealed record LiveWindowLength
{
    /// <summary>Number of samples.</summary>
    public int? Samples { get; init; }

    /// <summary>Length of a window in seconds.</summary>
    public double? Seconds { get; init; }

    /// <summary>From the start of one window to the start of the next, in the same unit.</summary>
    public double? Step { get; init; }
}
