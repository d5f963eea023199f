namespace FlameEdge.Rounds;

/// <summary>Counts the rows by the size of their error, in steps of 4 %. The counts of several gateways can be added.</summary>
/// <param name="First">The number of the first step. Step n ends at the error 2^(n / 16).</param>
/// <param name="Counts">The rows in this step and in each later one.</param>
public sealed record ErrorSpread(int First, IReadOnlyList<long> Counts)
{
    /// <summary>The share of the scored rows that lie at or below the limit.</summary>
    internal const double UsualShare = 0.99;

    // Defects that have slipped in among the good parts. More large errors are a part of what is usual.
    private const int MostOdd = 3;

    private const int StepsPerDoubling = 16;

    // Errors from 2^-60 to 2^60 cover all squares of differences that a float can resolve near 1.
    private const int LastStep = 60 * StepsPerDoubling;

    /// <summary>The upper end of a step.</summary>
    internal static double EndOf(int step) => Math.Pow(2, (double)step / StepsPerDoubling);

    /// <summary>The step of a finite error.</summary>
    internal static int StepOf(double error) => (int)Math.Clamp(Math.Ceiling(Math.Log2(error) * StepsPerDoubling), -LastStep, LastStep);

    /// <summary>Creates the spread from the rows of each step, of which there is at least one.</summary>
    internal static ErrorSpread Of(IReadOnlyDictionary<int, long> steps)
    {
        var first = steps.Keys.Min();
        return new(first, [.. Enumerable.Range(first, steps.Keys.Max() - first + 1).Select(step => steps.GetValueOrDefault(step))]);
    }

    /// <summary>The smallest end of a step that <see cref="UsualShare"/> of the rows do not exceed, apart from a few odd ones.</summary>
    /// <remarks>A row is odd if its error is further above the 90th percentile, as a factor, than that is above the median.</remarks>
    internal double Limit()
    {
        var rows = Counts.Sum();
        var odd = (2 * StepAt(0.9 * rows)) - StepAt(0.5 * rows);
        return EndOf(Math.Min(StepAt(UsualShare * rows), Math.Max(odd, StepAt(rows - MostOdd))));
    }

    /// <summary>True if the steps are in range, and hold so many rows.</summary>
    internal bool IsOf(long rows) =>
        Counts is { Count: > 0 }
        && First >= -LastStep
        && (long)First + Counts.Count - 1 <= LastStep
        && Counts.All(count => count >= 0 && count <= rows)
        && Counts.Sum() == rows;

    /// <summary>The counts of both sets of rows.</summary>
    internal ErrorSpread Plus(ErrorSpread other)
    {
        var steps = new Dictionary<int, long>();
        foreach (var spread in (ErrorSpread[])[this, other])
        {
            for (var at = 0; at < spread.Counts.Count; at++)
            {
                steps[spread.First + at] = steps.GetValueOrDefault(spread.First + at) + spread.Counts[at];
            }
        }

        return Of(steps);
    }

    // The step in which the count of rows is reached.
    private int StepAt(double rows)
    {
        var left = (long)Math.Ceiling(rows);
        return First + Counts.TakeWhile(count => (left -= count) > 0).Count();
    }
}
