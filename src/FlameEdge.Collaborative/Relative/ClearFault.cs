using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>A fault that moves a value so far that this value alone tells its windows from healthy ones.</summary>
/// <param name="Value">The value that the fault moves most.</param>
/// <param name="Z">Its median z.</param>
internal sealed record ClearFault(int Value, double Z)
{
    /// <summary>The size of the median z from which a fault is clear.</summary>
    public const double LeastZ = 4;

    // Below this share of the fault's z, a row is within the noise of healthy ones.
    private const double HealthyShare = 0.2;

    /// <summary>Returns null if these relative rows show no clear fault.</summary>
    public static ClearFault? Of(IReadOnlyList<float[]> rows)
    {
        var (value, size) = ModeScale.Medians(rows).Index().MaxBy(static one => one.Item);
        return size >= LeastZ ? new(value, Quantiles.Of([.. rows.Select(row => (double)row[value])], 0.5)) : null;
    }

    /// <summary>A fault's relative rows without the healthy ones at both ends. People's marks begin too early, and end too late.</summary>
    public static IReadOnlyList<float[]> Trimmed(IReadOnlyList<float[]> rows) =>
        Of(rows) is { } fault ? [.. rows.SkipWhile(fault.IsAbsent).Reverse().SkipWhile(fault.IsAbsent).Reverse()] : rows;

    /// <summary>True if a relative row is nearer to the fault than to the usual windows.</summary>
    public bool IsNear(float[] row) => row[Value] / Z > 0.5;

    private bool IsAbsent(float[] row) => row.All(z => Math.Abs(z) < LeastZ) && row[Value] / Z < HealthyShare;
}
