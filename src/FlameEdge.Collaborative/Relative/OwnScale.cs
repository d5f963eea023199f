using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Measures each value against a device's own usual windows: z = 3 · asinh((x − centre) / (3 · spread)).</summary>
/// <remarks>
/// Machines differ more in their healthy levels than in how a fault moves them. asinh keeps one huge value from deciding alone.
/// </remarks>
internal sealed class OwnScale
{
    private const double Bend = 3;

    // 80 % of normally distributed values lie within 1.28 deviations. This holds while a tenth of the windows shows a fault.
    private const double Share = 0.8;
    private const double DeviationsOfShare = 1.28;

    // Lower limits of the spread, for values that are nearly or exactly constant.
    private const double LeastOfDeviation = 0.2;
    private const double LeastOfLevel = 0.003;
    private const double Least = 3e-6;

    private readonly double[] _centres;
    private readonly double[] _spreads;

    /// <param name="usual">The device's usual windows, at least one. Values that are not finite count as missing.</param>
    public OwnScale(IReadOnlyList<float[]> usual)
    {
        _centres = new double[usual[0].Length];
        _spreads = new double[_centres.Length];
        for (var value = 0; value < _centres.Length; value++)
        {
            double[] column = [.. usual.Select(window => (double)window[value]).Where(double.IsFinite)];
            (_centres[value], _spreads[value]) = column.Length == 0 ? (double.NaN, 1) : Measure(column);
        }
    }

    /// <summary>Returns the z of each value of a window. It is 0 if the value is missing here, or in all usual windows.</summary>
    public float[] Apply(ReadOnlySpan<float> window)
    {
        var row = new float[_centres.Length];
        for (var value = 0; value < row.Length; value++)
        {
            var z = Bend * Math.Asinh((window[value] - _centres[value]) / (Bend * _spreads[value]));
            row[value] = double.IsFinite(z) ? (float)z : 0;
        }

        return row;
    }

    /// <summary>Returns the z values of several windows.</summary>
    public float[][] Apply(IEnumerable<float[]> windows) => [.. windows.Select(window => Apply(window.AsSpan()))];

    private static (double Centre, double Spread) Measure(double[] column)
    {
        var mean = column.Average();
        var deviation = Math.Sqrt(column.Average(value => (value - mean) * (value - mean)));
        var floor = Math.Max(LeastOfDeviation * deviation, (LeastOfLevel * column.Average(Math.Abs)) + Least);
        var (median, distance) = Quantiles.Around(column, Share);
        return (median, Math.Max(distance / DeviationsOfShare, floor));
    }
}
