using System.Numerics.Tensors;

namespace FlameEdge.Parameters;

/// <summary>Why a sum did not accept an update.</summary>
public enum SumRefusal
{
    /// <summary>The update was added.</summary>
    None,

    /// <summary>A value is NaN, infinite or larger than announced.</summary>
    ValueOutOfRange,

    /// <summary>The weight is not positive, or the weights would exceed what was announced.</summary>
    WeightOutOfRange,
}

/// <summary>A weighted sum of updates in whole numbers. The order of the updates does not change the result.</summary>
/// <remarks>Uses 8 bytes per value, whatever the number of updates. Not thread-safe.</remarks>
public sealed class ExactSum
{
    private const int MeanTile = 1024;
    private readonly long[] _sums;
    private LargeSums _large = new();
    private double _stepsPerUnit;

    /// <summary>An empty sum of <paramref name="length"/> values.</summary>
    public ExactSum(int length, SumStep step)
    {
        _sums = new long[length];
        Step = step;
        _stepsPerUnit = Math.ScaleB(1.0, -step.Exponent);
    }

    /// <summary>Number of values.</summary>
    public int Length => _sums.Length;

    /// <summary>The fixed-point format, which is set before the first update.</summary>
    public SumStep Step { get; private set; }

    /// <summary>Weights added so far.</summary>
    public long Weight { get; private set; }

    /// <summary>Clears the sum and sets a new step, reusing the memory.</summary>
    public void Restart(SumStep step)
    {
        Array.Clear(_sums);
        _large = new();
        Step = step;
        Weight = 0;
        _stepsPerUnit = Math.ScaleB(1.0, -step.Exponent);
    }

    /// <summary>Adds weight · values. A rejected update leaves the sum unchanged.</summary>
    public SumRefusal Add(long weight, ReadOnlySpan<float> values)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(values.Length, _sums.Length, nameof(values));
        if (!IsWithin(weight))
        {
            return SumRefusal.WeightOutOfRange;
        }

        if (!TryAccumulate(0, values, FactorOf(weight)))
        {
            return SumRefusal.ValueOutOfRange;
        }

        Weight += weight;
        return SumRefusal.None;
    }

    /// <summary>Adds weight · values, reading each tile once. A rejected or malformed update leaves the sum unchanged.</summary>
    /// <exception cref="Diagnostics.PayloadException">Reading a tile failed.</exception>
    public SumRefusal Add(long weight, IValueTiles tiles)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(tiles.Length, _sums.Length, nameof(tiles));
        if (!IsWithin(weight))
        {
            return SumRefusal.WeightOutOfRange;
        }

        // An integer addition can be undone exactly, so the values need no separate pass to check them.
        var attempt = new TileAddition(this, tiles, FactorOf(weight));
        if (!attempt.Run())
        {
            attempt.Undo();
            return attempt.Fault is null ? SumRefusal.ValueOutOfRange : throw attempt.Fault;
        }

        Weight += weight;
        return SumRefusal.None;
    }

    /// <summary>Adds weight · values at ascending <paramref name="indices"/> alone; elsewhere the update is zero.</summary>
    public SumRefusal Add(long weight, ReadOnlySpan<int> indices, ReadOnlySpan<float> values)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(values.Length, indices.Length, nameof(values));
        if (!IsWithin(weight))
        {
            return SumRefusal.WeightOutOfRange;
        }

        for (var i = 0; i < indices.Length; i++)
        {
            if (!Step.Statistics.Allows(indices[i], values[i], Step.LargestValue))
            {
                return SumRefusal.ValueOutOfRange;
            }
        }

        var factor = FactorOf(weight);
        for (var i = 0; i < indices.Length; i++)
        {
            Accumulate(indices[i], values[i], factor);
        }

        Weight += weight;
        return SumRefusal.None;
    }

    /// <summary>Adds another sum of the same step, as in a tree of aggregators in one process.</summary>
    public SumRefusal Merge(ExactSum other)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(other.Step, Step, nameof(other));
        ArgumentOutOfRangeException.ThrowIfNotEqual(other._sums.Length, _sums.Length, nameof(other));
        if (other.Weight > Step.WeightLimit - Weight)
        {
            return SumRefusal.WeightOutOfRange;
        }

        for (var i = 0; i < _sums.Length; i++)
        {
            _sums[i] += other._sums[i];
        }

        _large.Merge(other._large);
        Weight += other.Weight;
        return SumRefusal.None;
    }

    /// <summary>The weighted mean, each value the nearest float32 (ties to even) to sum / weight; an exact zero is +0.</summary>
    /// <exception cref="InvalidOperationException">Nothing was added.</exception>
    public void Mean(Span<float> mean)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(mean.Length, _sums.Length, nameof(mean));
        RequireUpdates();
        MeanOf(0, mean);
    }

    private void RequireUpdates()
    {
        if (Weight == 0)
        {
            throw new InvalidOperationException("the mean of no updates is not defined");
        }
    }

    /// <summary>
    /// Writes the model's values plus the mean, each rounded to float32, without a buffer for the mean. Both spans may be the same.
    /// </summary>
    /// <exception cref="InvalidOperationException">Nothing was added.</exception>
    public void AddMean(ReadOnlySpan<float> model, Span<float> next)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(model.Length, _sums.Length, nameof(model));
        ArgumentOutOfRangeException.ThrowIfNotEqual(next.Length, _sums.Length, nameof(next));
        RequireUpdates();
        unsafe
        {
            fixed (float* source = model)
            fixed (float* target = next)
            {
                var from = (nint)source;
                var to = (nint)target;
                Ranges.Run(_sums.Length, (_, start, count) =>
                {
                    Span<float> tile = stackalloc float[MeanTile];
                    for (var at = start; at < start + count; at += MeanTile)
                    {
                        var length = Math.Min(MeanTile, start + count - at);
                        MeanOf(at, tile[..length]);
                        TensorPrimitives.Add(
                            new ReadOnlySpan<float>((float*)from + at, length),
                            tile[..length],
                            new Span<float>((float*)to + at, length)
                        );
                    }
                });
            }
        }
    }

    /// <summary>Adds the values to the sums from <paramref name="start"/> on. Adds nothing if a value is out of range.</summary>
    internal bool TryAccumulate(int start, ReadOnlySpan<float> values, double factor)
    {
        if (FixedPoint.TryAccumulate(values, Step.LargestValue, factor, _sums.AsSpan(start, values.Length)))
        {
            return true;
        }

        if (!Step.Statistics.Allows(values, Step.LargestValue, start))
        {
            return false;
        }

        for (var i = 0; i < values.Length; i++)
        {
            Accumulate(start + i, values[i], factor);
        }

        return true;
    }

    private void Accumulate(int index, float value, double factor)
    {
        var steps = Math.Round(value * factor, MidpointRounding.ToEven);
        if (Math.Abs(value) <= Step.LargestValue)
        {
            _sums[index] += (long)steps;
        }
        else
        {
            _large.Add(index, steps);
        }
    }

    private void MeanOf(int start, Span<float> mean)
    {
        var sums = _sums.AsSpan(start, mean.Length);
        FixedPoint.Mean(sums, Weight, Step.Exponent, mean);
        _large.Correct(sums, start, Weight, Step, mean);
    }

    private bool IsWithin(long weight) => weight > 0 && weight <= Step.WeightLimit - Weight;

    // A product with a power of two is exact, so weight · value is rounded no more than once before it is rounded to the step.
    private double FactorOf(long weight) => weight * _stepsPerUnit;
}
