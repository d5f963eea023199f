using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Networks;

/// <summary>The means of classes, and the covariance within them. Classes of 20 rows or more count equally.</summary>
internal sealed class ClassSpread
{
    private const int EqualFrom = 20;
    private const int RowsAtOnce = 256;
    private const double LeastRidgeShare = 0.003;
    private const double LargestRidgeShare = 3;

    // Rows may not vary within their classes, as with one row of each. The distances between the classes then give the scale.
    private const double LeastShareOfBetween = 1e-6;

    private readonly IReadOnlyList<float[]> _rows;
    private readonly int _width;
    private readonly double _weight;

    /// <param name="rows">For each class, its rows [rows, width]. At least one class has a row.</param>
    /// <param name="width">The values in a row.</param>
    public ClassSpread(IReadOnlyList<float[]> rows, int width)
    {
        _rows = rows;
        _width = width;
        Means = [.. rows.Select(some => MeanOf(some, width))];
        _weight = Enumerable.Range(0, rows.Count).Sum(label => CountOf(label) * WeightOf(label));
    }

    /// <summary>The mean of each class, [width]; null for a class without rows.</summary>
    public IReadOnlyList<double[]?> Means { get; }

    /// <summary>The mean of rows [rows, width]; null without rows.</summary>
    public static double[]? MeanOf(ReadOnlySpan<float> rows, int width)
    {
        var sums = new double[width];
        for (var at = 0; at < rows.Length; at++)
        {
            sums[at % width] += rows[at];
        }

        TensorPrimitives.Divide(sums, rows.Length / width, sums);
        return rows.IsEmpty ? null : sums;
    }

    /// <summary>The number of rows of a class.</summary>
    public int CountOf(int label) => _rows[label].Length / _width;

    /// <summary>The mean variance of some features within the classes. It is above 0, also for constant features.</summary>
    public double VarianceOf(Range features)
    {
        var (start, count) = features.GetOffsetAndLength(_width);
        var within = Deviations(features).Sum(static part => PortableSums.SumOfSquares<double>(part.Values)) / _weight / count;
        double[][] means = [.. Means.OfType<double[]>()];
        var between = means.Average(mean => Enumerable.Range(start, count).Average(at => Square(mean[at] - means[0][at])));
        return Math.Max(within, LeastShareOfBetween * between) is var variance and not 0 ? variance : 1;

        static double Square(double value) => value * value;
    }

    /// <summary>The share of their mean variance that so many measured values need on the diagonal of their covariance.</summary>
    /// <remarks>Few rows cannot show the covariance of many values. With the least share, 300 pictures of digits lost 16 points.</remarks>
    public double RidgeShareOf(int values)
    {
        var valuesPerRow = (double)values / Enumerable.Range(0, _rows.Count).Sum(CountOf);
        return Math.Clamp(valuesPerRow * valuesPerRow, LeastRidgeShare, LargestRidgeShare);
    }

    /// <summary>The covariance of some features.</summary>
    /// <param name="features">The features. Time and memory grow with the square of their number.</param>
    /// <param name="ridgeOf">What is added to the variance of a feature, by its place in the row; above 0.</param>
    public Cholesky CovarianceOf(Range features, Func<int, double> ridgeOf)
    {
        var (start, size) = features.GetOffsetAndLength(_width);
        var sums = new double[ProductSums.LengthOf(size)];
        foreach (var (values, rows) in Deviations(features))
        {
            ProductSums.Add<double>(values, rows, sums);
        }

        return new(size, (i, j) => (sums[ProductSums.PlaceOf(i, j)] / _weight) + (i == j ? ridgeOf(start + i) : 0));
    }

    private double WeightOf(int label) => 1.0 / Math.Max(EqualFrom, CountOf(label));

    // Each part has [features, rows]: the distances from the class's mean, times the root of the row's weight.
    private IEnumerable<(double[] Values, int Rows)> Deviations(Range features)
    {
        var (start, size) = features.GetOffsetAndLength(_width);
        foreach (var (label, mean) in Means.Index())
        {
            var scale = Math.Sqrt(WeightOf(label));
            for (var first = 0; mean is not null && first < CountOf(label); first += RowsAtOnce)
            {
                var rows = Math.Min(RowsAtOnce, CountOf(label) - first);
                var values = new double[size * rows];
                for (var at = 0; at < values.Length; at++)
                {
                    var (feature, row) = Math.DivRem(at, rows);
                    values[at] = scale * (_rows[label][((first + row) * _width) + start + feature] - mean[start + feature]);
                }

                yield return (values, rows);
            }
        }
    }
}
