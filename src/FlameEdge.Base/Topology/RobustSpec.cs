using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>The rule that replaces the mean of the updates, if some of them may be hostile.</summary>
public sealed record RobustSpec
{
    /// <summary>
    /// <c>norm-clipping</c>, <c>median</c>, <c>trimmed-mean</c>, <c>krum</c>, <c>multi-krum</c>, <c>bulyan</c> or <c>geometric-median</c>.
    /// </summary>
    public required string Kind { get; init; }

    /// <summary>C, the largest norm of a change that <c>norm-clipping</c> leaves unchanged; above 0.</summary>
    public double Norm { get; init; }

    /// <summary>b, the number of values that <c>trimmed-mean</c> drops on each side; at least 1.</summary>
    public int Trim { get; init; }

    /// <summary>f, the number of hostile updates that <c>krum</c>, <c>multi-krum</c> and <c>bulyan</c> withstand; at least 1.</summary>
    public int Attackers { get; init; }

    /// <summary>m, the number of updates that <c>multi-krum</c> averages; at least 1.</summary>
    public int Keep { get; init; } = 1;

    /// <summary>The custom rule; null for a built-in one.</summary>
    internal OwnKind? Own { get; init; }

    /// <summary>Kind and settings in one line.</summary>
    public override string ToString() =>
        Own is not null ? $"{Own}" : string.Create(CultureInfo.InvariantCulture, $"{Kind} {Norm} {Trim} {Attackers} {Keep}");
}
