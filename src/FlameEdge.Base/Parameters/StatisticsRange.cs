namespace FlameEdge.Parameters;

/// <summary>The places of a model's running statistics. They have the size of the data, so the bound of weights does not fit them.</summary>
/// <param name="From">The index of the first value.</param>
/// <param name="Count">The number of values; 0 for a model without statistics.</param>
internal readonly record struct StatisticsRange(int From, int Count)
{
    /// <summary>A statistic may be 2^30 times the largest weight. By default that holds the variance of 16-bit samples.</summary>
    public const double TimesLargest = 1 << 30;

    /// <summary>True if the value at this index is a statistic.</summary>
    public bool Has(int index) => index >= From && index - (long)From < Count;

    /// <summary>True if the value is within the bound for this index. False for NaN.</summary>
    public bool Allows(int index, float value, double largest) => Math.Abs(value) <= (Has(index) ? largest * TimesLargest : largest);

    /// <summary>True if all values are within their bounds. The first of them has the index <paramref name="start"/>.</summary>
    public bool Allows(ReadOnlySpan<float> values, double largest, int start = 0)
    {
        var from = (int)Math.Clamp((long)From - start, 0, values.Length);
        var to = (int)Math.Clamp((long)From + Count - start, from, values.Length);
        return ParameterMath.LargestMagnitude(values[..from]) <= largest
            && ParameterMath.LargestMagnitude(values[from..to]) <= largest * TimesLargest
            && ParameterMath.LargestMagnitude(values[to..]) <= largest;
    }
}
