using FlameEdge.Data;

namespace FlameEdge.Collaborative.Stored;

/// <summary>
/// Scales values as (x − mean) / deviation, clipped to ± <paramref name="bound"/>. The population statistics of a pool of rows ignore
/// missing values, which become 0.
/// </summary>
internal sealed class Normalisation(double[] means, double[] deviations, double bound)
{
    /// <summary>Measures the rows numbered in <paramref name="pool"/>. A deviation of 0 counts as 1.</summary>
    public static Normalisation Of(double[][] rows, int[] pool, double bound)
    {
        var width = rows[0].Length;
        var means = new double[width];
        var deviations = new double[width];
        for (var feature = 0; feature < width; feature++)
        {
            var known = pool.Select(row => rows[row][feature]).Where(value => !double.IsNaN(value)).ToArray();
            var mean = known.Average();
            means[feature] = mean;
            deviations[feature] = FeatureStatistics.Positive(Math.Sqrt(known.Sum(value => (value - mean) * (value - mean)) / known.Length));
        }

        return new Normalisation(means, deviations, bound);
    }

    public float[][] Apply(double[][] rows) =>
        [.. rows.Select(row => row.Select((value, feature) => double.IsNaN(value) ? 0 : Scaled(value, feature)).ToArray())];

    /// <summary>Converts a function of a feature's index and raw value into a function that changes a normalised row.</summary>
    public Action<Span<float>> Shift(Func<int, double, double> change) =>
        row =>
        {
            for (var feature = 0; feature < row.Length; feature++)
            {
                row[feature] = Scaled(change(feature, (row[feature] * deviations[feature]) + means[feature]), feature);
            }
        };

    private float Scaled(double value, int feature) => (float)Math.Clamp((value - means[feature]) / deviations[feature], -bound, bound);
}
