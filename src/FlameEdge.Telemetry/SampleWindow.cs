using FlameEdge.Data;

namespace FlameEdge.Telemetry;

/// <summary>The samples of a complete window.</summary>
/// <param name="Fields">[fields][samples], NaN if a value is missing.</param>
/// <param name="EndSeconds">When it ended, on the clock of its device's readings.</param>
internal sealed record SampleWindow(double[][] Fields, double EndSeconds)
{
    /// <summary>The duration of each sample in seconds, as its weight: [samples]. Null if all weights are equal.</summary>
    public double[]? Weights { get; init; }

    /// <summary>True if the device has newer windows already.</summary>
    public bool IsLate { get; init; }

    /// <summary>True if the window has waited at the broker.</summary>
    public bool IsBacklog { get; init; }

    /// <summary>The time of its last reading by the device's clock, in seconds since 1970; null if readings have no time.</summary>
    public double? OwnSeconds { get; init; }

    /// <summary>The mean of a field's values; NaN if it has none.</summary>
    public double MeanOf(int field) =>
        Weights is null ? WindowRecipe.MeanOf(Fields[field]) : new WeightedShape(Fields[field], Weights).Value("mean");
}
