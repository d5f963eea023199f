using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.InteropServices;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Means and covariances of rows. Older days count less.</summary>
/// <param name="length">The numbers of a row.</param>
internal sealed class FadingMoments(int length)
{
    private readonly double[] _sums = new double[length];

    // The lower triangle, row by row.
    private readonly double[] _products = new double[length * (length + 1) / 2];
    private double _count;

    /// <summary>The weighted number of rows.</summary>
    public double Count => _count;

    /// <summary>Adds a row.</summary>
    public void Add(ReadOnlySpan<double> row)
    {
        _count++;
        TensorPrimitives.Add(_sums, row, _sums);
        for (int i = 0, start = 0; i < length; start += ++i)
        {
            AddProducts(row, row[i], _products.AsSpan(start, i + 1));
        }
    }

    /// <summary>The mean of one number.</summary>
    public double Mean(int i) => _sums[i] / _count;

    /// <summary>The covariance of two numbers.</summary>
    public double Covariance(int i, int j) => i < j ? Covariance(j, i) : (_products[(i * (i + 1) / 2) + j] / _count) - (Mean(i) * Mean(j));

    /// <summary>The standard deviation of one number.</summary>
    public double Deviation(int i) => Math.Sqrt(Math.Max(0, Covariance(i, i)));

    /// <summary>Multiplies the weight of all rows so far by this factor.</summary>
    public void Fade(double part)
    {
        _count *= part;
        TensorPrimitives.Multiply(_sums, part, _sums);
        TensorPrimitives.Multiply(_products, part, _products);
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _count);
        state.Numbers<double>(_sums);
        state.Numbers<double>(_products);
    }

    // The rows are so short that the checks of TensorPrimitives would cost more than the products.
    private static void AddProducts(ReadOnlySpan<double> row, double factor, Span<double> products)
    {
        var numbers = MemoryMarshal.Cast<double, Vector<double>>(row);
        var sums = MemoryMarshal.Cast<double, Vector<double>>(products);
        for (var at = 0; at < sums.Length; at++)
        {
            sums[at] += numbers[at] * factor;
        }

        for (var at = sums.Length * Vector<double>.Count; at < products.Length; at++)
        {
            products[at] += row[at] * factor;
        }
    }
}
