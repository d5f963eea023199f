using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Models;

/// <summary>Computes a last layer from the class means m and the covariance S within classes: mᵀS⁻¹f − mᵀS⁻¹m / 2.</summary>
/// <remarks>All classes count as equally likely. The results have the same bits on every processor.</remarks>
/// <seealso href="https://hastie.su.domains/ElemStatLearn/">Hastie, Tibshirani and Friedman 2009, section 4.3</seealso>
internal static class LinearDiscriminants
{
    /// <summary>The most features with one covariance, which then takes 8 MB. Wider layers are solved in independent blocks.</summary>
    public const int MaxBlock = 1024;

    // The logits of the other classes sum to 0, so this class gets a probability below 1e-13.
    private const float AbsentLogit = -30;

    /// <summary>Divides the features into the fewest blocks of about equal width.</summary>
    public static IEnumerable<Range> BlocksOf(int width)
    {
        var count = (width + MaxBlock - 1) / MaxBlock;
        int Start(int block) => (int)((long)block * width / count);
        return Enumerable.Range(0, count).Select(block => Start(block)..Start(block + 1));
    }

    /// <summary>Returns the weights [classes, width], followed by the biases [classes].</summary>
    /// <param name="means">The mean of each class, [width]; null for a class without rows. At least one class has rows.</param>
    /// <param name="covarianceOf">Gives the covariance of a block of features.</param>
    public static float[] Layer(IReadOnlyList<double[]?> means, Func<Range, Cholesky> covarianceOf)
    {
        var centre = CentreOf([.. means.OfType<double[]>()]);
        var width = centre.Length;
        var layer = new float[means.Count * (width + 1)];
        var biases = new double[means.Count];
        var distances = 0.0;
        foreach (var block in BlocksOf(width))
        {
            var covariance = covarianceOf(block);
            foreach (var (label, mean) in means.Index().Where(static one => one.Item is not null))
            {
                var offset = mean![block]; // Classes without a mean were skipped.
                TensorPrimitives.Subtract<double>(offset, centre.AsSpan(block), offset);
                var weights = covariance.Solve(offset);
                var distance = PortableSums.Dot<double>(weights, offset) / 2;
                TensorPrimitives.ConvertTruncating<double, float>(weights, layer.AsSpan(label * width, width)[block]);
                biases[label] -= PortableSums.Dot<double>(weights, centre.AsSpan(block)) + distance;
                distances += distance;
            }
        }

        // Adding the same amount to all classes with rows changes no answer, and makes their logits sum to 0.
        var lift = distances / means.Count(static mean => mean is not null);
        for (var label = 0; label < means.Count; label++)
        {
            layer[(means.Count * width) + label] = means[label] is null ? AbsentLogit : (float)(biases[label] + lift);
        }

        return layer;
    }

    private static double[] CentreOf(double[][] means)
    {
        var centre = new double[means[0].Length];
        Array.ForEach(means, mean => TensorPrimitives.Add<double>(centre, mean, centre));
        TensorPrimitives.Divide(centre, means.Length, centre);
        return centre;
    }
}
