using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>Settings for masking updates, so that an aggregator learns only their sum and no single update.</summary>
public sealed record SecureAggregationSpec
{
    /// <summary>
    /// The threshold t as a share of a group's trainers, in [0.5, 1). More than this share must stay until the end of a round.
    /// </summary>
    /// <remarks>Above two thirds, even an aggregator that lies about which clients left learns nothing.</remarks>
    public double Threshold { get; init; } = 2.0 / 3;

    /// <summary>The number of fraction bits in a masked 64-bit number.</summary>
    public int FractionBits { get; init; } = 24;

    /// <summary>How many of the given number of trainers must stay; at least 2.</summary>
    public int ThresholdOf(int clients) => Math.Max(2, Math.Min(clients, (int)Math.Floor((Threshold * clients) + 1e-9) + 1));

    /// <summary>All settings in one line.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Threshold:R} {FractionBits}");
}
