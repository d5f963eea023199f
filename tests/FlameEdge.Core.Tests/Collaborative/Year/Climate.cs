using FlameEdge.Models;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>
/// What a fleet's machines have in common: how each class shows in their values, which changes with the seasons and comes back a year
/// later.
/// </summary>
internal sealed class Climate(ulong seed)
{
    /// <summary>Values of a window.</summary>
    public const int Values = 12;

    public static readonly string[] Classes = ["idle", "running", "worn", "blocked", "leaking"];

    private static readonly double[] s_often = [0.3, 0.4, 0.12, 0.1, 0.08];
    private readonly double[][] _steady = Draw(seed, 1, 0.8);
    private readonly double[][] _winter = Draw(seed, 2, 0.7);
    private readonly double[][] _spring = Draw(seed, 3, 0.7);
    private readonly double[] _cold = Draw(seed, 4, 0.8)[0];
    private readonly double[] _wet = Draw(seed, 5, 0.8)[0];

    /// <summary>The mean of a value.</summary>
    /// <param name="label">The class.</param>
    /// <param name="value">Which value.</param>
    /// <param name="season">The part of the year that is over, in radians.</param>
    public double Mean(int label, int value, double season)
    {
        var cos = Math.Cos(season);
        var sin = Math.Sin(season);
        return _steady[label][value] + (cos * (_winter[label][value] + _cold[value])) + (sin * (_spring[label][value] + _wet[value]));
    }

    /// <summary>Draws a class. Some faults belong to a season.</summary>
    public static int Next(PortableRandom random, double season)
    {
        double[] often = [.. s_often.Select((share, label) => label < 2 ? share : share * (1 + Math.Cos(season - (label * 2))))];
        var left = random.NextDouble() * often.Sum();
        var label = 0;
        while (label < often.Length - 1 && (left -= often[label]) > 0)
        {
            label++;
        }

        return label;
    }

    private static double[][] Draw(ulong seed, ulong part, double deviation)
    {
        var random = new PortableRandom(seed, part);
        return [.. Classes.Select(_ => Enumerable.Range(0, Values).Select(_ => deviation * random.Normal()).ToArray())];
    }
}
