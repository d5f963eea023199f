using System.Numerics;

namespace FlameEdge.Parameters;

/// <summary>Centres and spreads that a few wrong values do not move.</summary>
internal static class Quantiles
{
    /// <summary>The value below which this share of the sorted values lies, interpolated between neighbours.</summary>
    public static double At<T>(ReadOnlySpan<T> sorted, double share)
        where T : INumberBase<T>
    {
        var place = share * (sorted.Length - 1);
        var below = (int)place;
        var low = double.CreateTruncating(sorted[below]);
        return low + ((place - below) * (double.CreateTruncating(sorted[Math.Min(below + 1, sorted.Length - 1)]) - low));
    }

    /// <summary>Sorts the values, and returns the one below which this share of them lies.</summary>
    public static double Of(Span<double> values, double share)
    {
        values.Sort();
        return At<double>(values, share);
    }

    /// <summary>The median, and the distance from it within which this share of the values lies. Overwrites the values.</summary>
    public static (double Median, double Distance) Around(Span<double> values, double share)
    {
        var median = Of(values, 0.5);
        foreach (ref var value in values)
        {
            value = Math.Abs(value - median);
        }

        return (median, Of(values, share));
    }

    /// <summary>Returns evenly spaced items, at most <paramref name="most"/>.</summary>
    public static IReadOnlyList<T> Thinned<T>(IReadOnlyList<T> items, int most) =>
        items.Count <= most ? items : [.. Enumerable.Range(0, most).Select(index => items[(int)((long)index * items.Count / most)])];
}
