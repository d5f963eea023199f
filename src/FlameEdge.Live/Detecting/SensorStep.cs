namespace FlameEdge.Live.Detecting;

/// <summary>Estimates the resolution of a sensor from its numbers.</summary>
internal static class SensorStep
{
    // Sensors hardly resolve less than this part of a value. For a value of 0, it is a little above a float's resolution near 1.
    private const double LeastPart = 3e-3;
    private const double Least = 3e-6;

    // A larger step is a change of the machine, such as from 0 to 1.
    private const double LargestPart = 0.1;
    private const double Tolerance = 1e-3;

    // The range of a constant value is at most this part of its step.
    private const double ConstantPart = 0.2;

    private static readonly double[] s_steps = [1, 0.5, 0.25, 0.1, 0.0625, 0.01, 0.001];

    /// <summary>The smallest meaningful difference from a number of this size.</summary>
    public static double Near(double number) => Math.Max(LeastPart * Math.Abs(number), Least);

    /// <summary>The step of which all these sorted numbers are multiples, such as 0.5; 0 if they have none.</summary>
    public static double Of(ReadOnlySpan<float> sorted)
    {
        if (sorted.IsEmpty)
        {
            return 0;
        }

        var size = Math.Abs(sorted[sorted.Length / 2]);
        foreach (var step in s_steps)
        {
            if (step <= LargestPart * size && step > Near(size) && AreMultiples(sorted, step))
            {
                return step;
            }
        }

        return 0;
    }

    /// <summary>The step of a value that has hardly left one round number, such as 1 for 0 or 0.5 for 20.5; 0 for other ranges.</summary>
    /// <remarks>The means of such a value's windows have a narrow range that ends at that number.</remarks>
    public static double OfConstant(double low, double high)
    {
        return Array.Find(s_steps, step =>
            (high - low <= ConstantPart * step || step <= LargestPart * Math.Abs(low))
            && (IsRound(low, step) || IsRound(high, step) || IsRound((low + high) / 2, step))
        );

        bool IsRound(double number, double step) => Math.Abs(Math.IEEERemainder(number, step)) <= Tolerance * Math.Min(high - low, step);
    }

    /// <summary>Lowers a score to 1, the end of its range, if the value is at most one step beyond that end.</summary>
    /// <param name="half">Half the width of the range.</param>
    public static double Forgive(double score, double half, double step) =>
        score > 1 && (score - 1) * half <= step * (1 + Tolerance) ? 1 : score;

    private static bool AreMultiples(ReadOnlySpan<float> numbers, double step)
    {
        foreach (var number in numbers)
        {
            if (Math.Abs((number / step) - Math.Round(number / step)) > Tolerance)
            {
                return false;
            }
        }

        return true;
    }
}
