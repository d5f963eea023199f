using System.Numerics;

namespace FlameEdge.Live.Detecting;

/// <summary>Quantiles of a few numbers.</summary>
internal static class Quantiles
{
    /// <summary>The number below which this part of the sorted numbers lies. Between two of them it is interpolated.</summary>
    public static double At<T>(ReadOnlySpan<T> sorted, double part)
        where T : INumberBase<T>
    {
        var place = part * (sorted.Length - 1);
        var below = (int)place;
        var low = double.CreateTruncating(sorted[below]);
        return low + ((place - below) * (double.CreateTruncating(sorted[Math.Min(below + 1, sorted.Length - 1)]) - low));
    }
}
