namespace FlameEdge.Parameters;

/// <summary>The terms of an <see cref="ExactSum"/> that exceed 64 bits. Only running statistics have such terms. Thread-safe.</summary>
internal sealed class LargeSums
{
    private readonly Lock _gate = new();
    private readonly Dictionary<int, Int128> _sums = [];

    /// <summary>Adds a whole number of steps to the sum at an index.</summary>
    public void Add(int index, double steps)
    {
        lock (_gate)
        {
            _sums[index] = _sums.GetValueOrDefault(index) + (Int128)steps;
        }
    }

    /// <summary>Adds all sums of another table.</summary>
    public void Merge(LargeSums other)
    {
        foreach (var (index, sum) in other._sums)
        {
            _sums[index] = _sums.GetValueOrDefault(index) + sum;
        }
    }

    /// <summary>Corrects the means of the values from <paramref name="start"/> on. Call it after the last addition.</summary>
    /// <param name="small">The sums of the other terms of these values.</param>
    /// <param name="start">The index of the first value.</param>
    /// <param name="weight">The sum of the weights.</param>
    /// <param name="step">The format of the sums.</param>
    /// <param name="mean">The means of the other terms.</param>
    public void Correct(ReadOnlySpan<long> small, int start, long weight, SumStep step, Span<float> mean)
    {
        for (var i = 0; i < mean.Length && _sums.Count > 0; i++)
        {
            if (step.Statistics.Has(start + i) && _sums.TryGetValue(start + i, out var large) && large != 0)
            {
                mean[i] = (float)Math.ScaleB((double)(large + small[i]) / weight, step.Exponent);
            }
        }
    }
}
