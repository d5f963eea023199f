using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>Settings for choosing the rows that a trainer learns from in a round.</summary>
public sealed record SamplerSpec
{
    /// <summary>The kind that chooses rows with a large loss, as many as fit an adaptive deadline.</summary>
    public const string FedBalancer = "fedbalancer";

    /// <summary>The kind of sampler: <c>fedbalancer</c>.</summary>
    public string Kind { get; init; } = FedBalancer;

    /// <summary>w, the number of rounds between two adjustments; at least 1.</summary>
    public int Window { get; init; } = 20;

    /// <summary>lss, the step by which an adjustment changes the loss threshold's ratio; in [0, 1].</summary>
    public double LossStep { get; init; } = 0.05;

    /// <summary>dss, the step by which an adjustment changes the deadline's ratio; in [0, 1].</summary>
    public double DeadlineStep { get; init; } = 0.05;

    /// <summary>p, the share of a trainer's chosen rows that come from those with a loss above the threshold; in [0, 1].</summary>
    public double HardShare { get; init; } = 1;

    /// <summary>All settings in one line.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Kind} {Window} {LossStep} {DeadlineStep} {HardShare}");
}
