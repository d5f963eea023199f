using System.Numerics;

namespace FlameEdge.Live.Detecting;

/// <summary>Quantiles of a few numbers.</summary>
internal static class Quantiles
{
    /// <summary>The number below which this share of the sorted numbers lies. It is interpolated between neighbouring numbers.</summary>
    public static double At<T>(ReadOnlySpan<T> sorted, double part)
        where T : INumberBase<T>
    {
        var place = part * (sorted.Length - 1);
        var below = (int)place;
        var low = double.CreateTruncating(sorted[below]);
        return low + ((place - below) * (double.CreateTruncating(sorted[Math.Min(below + 1, sorted.Length - 1)]) - low));
    }
}
