using System.Numerics.Tensors;
using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Onnx.Solving;

/// <summary>Solves a last layer as linear discriminants, from each class's count and sum and the products of the features.</summary>
/// <param name="classes">The layer's outputs.</param>
/// <param name="width">The layer's inputs.</param>
internal sealed class ClassSums(int classes, int width) : ISumSolver
{
    private const int RowsAtOnce = 64;

    // Each variance grows by a share of itself: features per row, within these limits. Few rows cannot show the covariance of many.
    private const double LeastShare = 0.01;
    private const double LargestShare = 1;

    // The sums are float32, so a variance is uncertain by about a ten-millionth of the feature's mean square.
    private const double ShareOfSquare = 1e-5;

    // A feature that is 0 in nearly all rows would otherwise get a huge weight.
    private const double ShareOfAll = 1e-4;

    private readonly Range[] _blocks = [.. LinearDiscriminants.BlocksOf(width)];

    /// <inheritdoc/>
    public ParameterLayout Sums =>
        field ??= ParameterLayout.Of([
            ("sums/counts", [classes], ParameterKind.Trainable),
            ("sums/features", [classes, width], ParameterKind.Trainable),
            ("sums/products", [_blocks.Sum(LengthOf)], ParameterKind.Trainable),
        ]);

    private int ProductsAt => classes * (width + 1);

    /// <summary>Writes the sums of rows, divided by their number.</summary>
    /// <param name="features">The features of each row, [width].</param>
    /// <param name="labels">The class of each row.</param>
    /// <param name="sums">Has the layout <see cref="Sums"/>.</param>
    public void Sum(IEnumerable<float[]> features, ReadOnlySpan<int> labels, Span<float> sums)
    {
        var totals = new double[sums.Length];
        var turned = new float[width * RowsAtOnce];
        var done = 0;
        foreach (var rows in features.Chunk(RowsAtOnce))
        {
            foreach (var (row, values) in rows.Index())
            {
                var label = labels[done++];
                totals[label]++;
                for (var feature = 0; feature < width; feature++)
                {
                    totals[classes + (label * width) + feature] += turned[(feature * rows.Length) + row] = values[feature];
                }
            }

            foreach (var block in _blocks)
            {
                var part = turned.AsSpan((block.Start.Value * rows.Length)..(block.End.Value * rows.Length));
                ProductSums.Add<float>(part, rows.Length, totals.AsSpan(PlaceOf(block)));
            }
        }

        TensorPrimitives.Divide(totals, Math.Max(1, done), totals);
        TensorPrimitives.ConvertTruncating<double, float>(totals, sums);
    }

    /// <inheritdoc/>
    /// <remarks>The model has the weights [classes, width], and then the biases.</remarks>
    public void Solve(ReadOnlySpan<float> sums, long rows, Span<float> model)
    {
        var all = sums.ToArray();
        double[]?[] means = [.. Enumerable.Range(0, classes).Select(MeanOf)];
        if (Array.TrueForAll(means, static mean => mean is null))
        {
            model.Fill(float.NaN);
            return;
        }

        var share = Math.Clamp((double)width / rows, LeastShare, LargestShare);
        LinearDiscriminants.Layer(means, block => CovarianceOf(block, all, means, share)).CopyTo(model);

        double[]? MeanOf(int label) =>
            all[label] > 0 ? [.. all.Skip(classes + (label * width)).Take(width).Select(sum => (double)sum / all[label])] : null;
    }

    private static int LengthOf(Range block) => ProductSums.LengthOf(block.End.Value - block.Start.Value);

    private int PlaceOf(Range block) => ProductsAt + _blocks.TakeWhile(other => !other.Equals(block)).Sum(LengthOf);

    private Cholesky CovarianceOf(Range block, float[] sums, double[]?[] means, double share)
    {
        var (start, size) = block.GetOffsetAndLength(width);
        var products = PlaceOf(block);
        double[] variances = [.. Enumerable.Range(0, size).Select(i => Math.Max(0, Within(i, i)))];
        var least = variances.Average() is > 0 and var usual ? ShareOfAll * usual : 1;
        return Cholesky.OfRounded(size, (i, j, gain) => i == j ? Variance(i, gain) : Within(i, j));

        double Variance(int i, int gain) => ((1 + share) * variances[i]) + (gain * ShareOfSquare * Product(i, i)) + least;

        double Product(int i, int j) => sums[products + ProductSums.PlaceOf(i, j)];

        double Within(int i, int j)
        {
            var within = Product(i, j);
            for (var label = 0; label < classes; label++)
            {
                within -= means[label] is { } mean ? sums[label] * mean[start + i] * mean[start + j] : 0;
            }

            return within;
        }
    }
}
