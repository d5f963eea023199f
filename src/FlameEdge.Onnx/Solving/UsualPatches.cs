using System.Buffers;
using System.Numerics.Tensors;
using FlameEdge.Models;
using FlameEdge.Parameters;

namespace FlameEdge.Onnx.Solving;

/// <summary>What the patches of good parts look like: a mean for each place, one covariance, and each place's usual distance.</summary>
/// <remarks>
/// The first round gives the means and the covariance, and the second the usual distances. The patches of a picture are [channels, places].
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2011.08785">Defard et al. 2020, for a Gaussian at each place; they share no covariance</seealso>
internal sealed class UsualPatches(int channels, int places) : ISumSolver
{
    private const double RidgeShare = 0.01;

    // The sums are float32, so a variance is uncertain by about a ten-millionth of the mean square.
    private const double ShareOfSquare = 1e-5;

    // A place that never varies, as in a black border, would otherwise be unusual at the least noise.
    private const float LeastShareOfUsual = 0.05f;

    /// <summary>The number of values in the patches of a picture.</summary>
    public int Width => channels * places;

    /// <summary>The model: the means, the matrix that whitens a patch, the usual distances, and its number of rounds.</summary>
    public ParameterLayout Model =>
        field ??= ParameterLayout.Of([
            ("patches/means", [channels, places], ParameterKind.Trainable),
            ("patches/whitening", [channels, channels], ParameterKind.Trainable),
            ("patches/usual", [places], ParameterKind.Trainable),
            ("patches/rounds", [1], ParameterKind.Trainable),
        ]);

    /// <inheritdoc/>
    /// <remarks>The second round uses only the first value for each place.</remarks>
    public ParameterLayout Sums =>
        field ??= ParameterLayout.Of([
            ("sums/patches", [channels, places], ParameterKind.Trainable),
            ("sums/products", [ProductSums.LengthOf(channels)], ParameterKind.Trainable),
        ]);

    /// <summary>Where the model has its means.</summary>
    public Range Means => ..Width;

    /// <summary>Where the model has its whitening, a lower triangle [channels, channels].</summary>
    public Range Whitening => Width..(Width + (channels * channels));

    /// <summary>Where the model has its usual distances.</summary>
    public Range Usual => Whitening.End..^1;

    /// <summary>True if the next round measures the usual distances. After a complete model, the next round begins anew.</summary>
    public static bool NeedsDistances(ReadOnlySpan<float> model) => model[^1] == 1;

    /// <summary>True after both rounds.</summary>
    public static bool IsComplete(ReadOnlySpan<float> model) => model[^1] == 2;

    /// <summary>Writes a model that finds nothing unusual.</summary>
    public void Initialize(Span<float> model)
    {
        model.Clear();
        model[Usual].Fill(1);
    }

    /// <summary>Adds a picture to the sums of the first round.</summary>
    public void AddPatches(ReadOnlySpan<float> patches, Span<double> sums)
    {
        for (var at = 0; at < Width; at++)
        {
            sums[at] += patches[at];
        }

        ProductSums.Add(patches, places, sums[Width..]);
    }

    /// <summary>Each place's squared Mahalanobis distance from its mean, divided by its usual distance.</summary>
    public float[] MapOf(ReadOnlySpan<float> patches, ReadOnlySpan<float> model)
    {
        var map = new float[places];
        var white = new float[PortableProducts.Lines * places];
        var gaps = ArrayPool<float>.Shared.Rent(Width);
        TensorPrimitives.Subtract(patches, model[Means], gaps);
        for (var first = 0; first < channels; first += PortableProducts.Lines)
        {
            // The whitening is zero above its diagonal, so later channels add nothing.
            var end = Math.Min(channels, first + PortableProducts.Lines);
            var lines = model[Whitening][(first * channels)..(end * channels)];
            PortableProducts.Multiply<float>(lines, channels, gaps.AsSpan(0, end * places), places, white);
            TensorPrimitives.Multiply(white, white, white);
            for (var line = 0; line < end - first; line++)
            {
                TensorPrimitives.Add(map, white.AsSpan(line * places, places), map);
            }
        }

        ArrayPool<float>.Shared.Return(gaps);
        TensorPrimitives.Divide(map, model[Usual], map);
        return map;
    }

    /// <inheritdoc/>
    public void Solve(ReadOnlySpan<float> sums, long rows, Span<float> model)
    {
        if (NeedsDistances(model))
        {
            var mean = PortableSums.Sum(sums[..places]) / places;
            TensorPrimitives.Max(sums[..places], mean > 0 ? LeastShareOfUsual * mean : 1, model[Usual]);
            model[^1] = 2;
            return;
        }

        Initialize(model);
        sums[..Width].CopyTo(model);
        var covariance = CovarianceOf(sums);
        for (var column = 0; column < channels; column++)
        {
            var unit = new double[channels];
            unit[column] = 1;
            foreach (var (row, value) in covariance.Whiten(unit).Index())
            {
                model[Whitening][(row * channels) + column] = (float)value;
            }
        }

        model[^1] = 1;
    }

    private Cholesky CovarianceOf(ReadOnlySpan<float> sums)
    {
        var products = sums[Width..].ToArray();
        var means = new double[Width];
        var ofMeans = new double[products.Length];
        TensorPrimitives.ConvertTruncating<float, double>(sums[..Width], means);
        ProductSums.Add<double>(means, places, ofMeans);
        int[] diagonal = [.. Enumerable.Range(0, channels).Select(static channel => ProductSums.PlaceOf(channel, channel))];
        var least =
            (RidgeShare * Math.Max(0, diagonal.Average(Within))) + (ShareOfSquare * diagonal.Average(at => (double)products[at]) / places);
        var ridge = least > 0 ? least : 1;
        return Cholesky.OfRounded(channels, (i, j, gain) => Within(ProductSums.PlaceOf(i, j)) + (i == j ? gain * ridge : 0));

        double Within(int at) => (products[at] - ofMeans[at]) / places;
    }
}
