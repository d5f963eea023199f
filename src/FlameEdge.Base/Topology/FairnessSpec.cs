using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>
/// The inequality between two groups of rows that <c>fedgft</c> penalizes, and the penalty's strength (docs/algorithms.md).
/// </summary>
public sealed record FairnessSpec
{
    /// <summary>
    /// The fairness measures: equal scores (<c>sp</c>), equal scores among positive rows (<c>eop</c>), and as many positive rows as the
    /// scores predict (<c>cal</c>).
    /// </summary>
    public const string Parity = "sp",
        Opportunity = "eop",
        Calibration = "cal";

    /// <summary>The penalties for a bias B: γ/2 B² (<c>l2</c>) and γ |B| (<c>id</c>).</summary>
    public const string Squared = "l2",
        Absolute = "id";

    /// <summary>The fairness measure: <c>sp</c>, <c>eop</c> or <c>cal</c>.</summary>
    public required string Fair { get; init; }

    /// <summary>The feature that separates the two groups.</summary>
    public required string Feature { get; init; }

    /// <summary>
    /// The threshold, in the units that the model sees. Rows whose feature is above it form one group, and the rest form the other.
    /// </summary>
    public double Above { get; init; } = 0.5;

    /// <summary>The penalty's weight γ, at least 0; null for 2 |B|, computed again each round.</summary>
    public double? Gamma { get; init; }

    /// <summary>The penalty: <c>l2</c> or <c>id</c>.</summary>
    public string Penalty { get; init; } = Squared;

    /// <summary>The class whose score counts.</summary>
    public int Positive { get; init; } = 1;

    /// <summary>All settings in one line.</summary>
    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Fair} {Feature} above {Above} gamma {Gamma?.ToString(CultureInfo.InvariantCulture) ?? "auto"} {Penalty} positive {Positive}"
        );
}
