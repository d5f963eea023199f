using FlameEdge.Models;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Calculates the 95 % bootstrap interval of a figure over seeds, from 2000 samples with replacement.</summary>
/// <seealso href="https://doi.org/10.1214/aos/1176344552">Efron 1979</seealso>
internal static class Bootstrap
{
    private const int Draws = 2000;

    /// <summary>Returns the 2.5 % and 97.5 % quantiles of <paramref name="figure"/>. The same items give the same result.</summary>
    public static Interval Of<T>(IReadOnlyList<T> items, Func<IReadOnlyList<T>, double> figure)
    {
        var random = new PortableRandom((ulong)items.Count, Draws);
        var values = new double[Draws];
        var drawn = new T[items.Count];
        for (var draw = 0; draw < Draws; draw++)
        {
            for (var i = 0; i < drawn.Length; i++)
            {
                drawn[i] = items[random.Below(items.Count)];
            }

            values[draw] = figure(drawn);
        }

        Array.Sort(values);
        return new Interval(values[Draws / 40], values[Draws - 1 - (Draws / 40)]);
    }
}

/// <summary>A range from a lower to an upper value.</summary>
internal readonly record struct Interval(double Low, double High);
