using System.Runtime.CompilerServices;

namespace FlameEdge.Telemetry.Modes;

/// <summary>
/// Finds a machine's operating modes. It repeatedly splits the windows at one value, and keeps the largest number of groups that are
/// clearly apart.
/// </summary>
/// <remarks>
/// Overlapping modes would hide faults: each has a smaller range, and a fault between two of them looks usual. k-means over all values
/// often misses a rare mode, because the noise of the other values outweighs the one value that separates the modes.
/// </remarks>
internal static class ModeFinder
{
    // Two groups are apart if a value's means differ by more than this many times the sum of both deviations. Evenly spread numbers, as
    // after a drift, reach 1.7.
    private const double Apart = 6;

    // The resolution of sensors, as a fraction of a value. Two adjacent readings are not two modes.
    private const double Resolution = 1e-3;

    /// <summary>A mode has at least this share of the windows. Anything rarer is noise or a fault.</summary>
    public const double LeastPart = 0.05;

    /// <summary>Finds one to <paramref name="most"/> modes. It needs at least one window.</summary>
    /// <param name="rows">The windows.</param>
    /// <param name="valueCount">The number of values in each window.</param>
    /// <param name="fewest">The least number of windows of a mode.</param>
    /// <returns>For each mode the indices of its windows, in no order, and its <see cref="Columns"/>.</returns>
    public static IReadOnlyList<(int[] Rows, float[][] Columns)> Find(IReadOnlyList<float[]> rows, int valueCount, int most, int fewest = 2)
    {
        var least = Math.Max(fewest, (int)Math.Ceiling(LeastPart * rows.Count));
        var groups = new List<Group> { new(SortedColumn.Of(rows, valueCount), [.. Enumerable.Range(0, rows.Count)], least) };
        Group[] apart = [.. groups];

        // With three modes in a row, the first cut leaves two in one wide half. So the cuts continue, and the groups are judged after each
        // cut.
        while (groups.Count < most && groups.MaxBy(group => group.Cut.Distance) is { } widest && widest.Cut.Distance > 0)
        {
            groups.Remove(widest);
            groups.AddRange(widest.Halves(rows.Count));
            if (AreApart(groups))
            {
                apart = [.. groups];
            }
        }

        return [.. apart.Select(static group => (group.Rows, group.Numbers))];
    }

    // True if every two groups differ clearly in some value.
    private static bool AreApart(List<Group> groups) =>
        groups
            .Index()
            .All(first =>
                groups
                    .Take(first.Index)
                    .All(second =>
                        first
                            .Item.Spreads.Zip(second.Spreads)
                            .Any(pair =>
                                Math.Abs(pair.First.Mean - pair.Second.Mean)
                                > Apart * (pair.First.Deviation + pair.Second.Deviation + (Resolution * Math.Abs(pair.First.Mean)))
                            )
                    )
            );

    /// <summary>Returns a sorted column of numbers for each value of the windows, without missing numbers.</summary>
    public static float[][] Columns(IReadOnlyList<float[]> rows, int valueCount) =>
        Array.ConvertAll(SortedColumn.Of(rows, valueCount), static column => column.Numbers);

    // The best place to cut a column in two, if it beats the best so far. The windows that miss the value belong to neither half.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static Cut Best(float[] column, int value, int rowCount, int least, Cut best)
    {
        if (rowCount - column.Length > LeastPart * rowCount || column.Length < 2 * least)
        {
            return best;
        }

        // Work relative to the median, because the squares of large numbers would swallow a small deviation.
        double middle = column[column.Length / 2];
        var sum = 0.0;
        var squares = 0.0;
        foreach (var number in column)
        {
            sum += number - middle;
            squares += (number - middle) * (number - middle);
        }

        var lowSum = 0.0;
        var lowSquares = 0.0;
        for (var low = 1; low <= column.Length - least; low++)
        {
            var step = column[low - 1] - middle;
            lowSum += step;
            lowSquares += step * step;
            if (
                low >= least
                && MayBeat(best.Distance, (low, lowSum, lowSquares), (column.Length - low, sum - lowSum, squares - lowSquares))
                && column[low] > column[low - 1]
            )
            {
                var below = Spread(low, lowSum, lowSquares);
                var above = Spread(column.Length - low, sum - lowSum, squares - lowSquares);
                var distance = (above.Mean - below.Mean) / (below.Deviation + above.Deviation + (Resolution * Math.Abs(middle)));
                if (distance > best.Distance)
                {
                    best = new(value, column[low - 1], distance);
                }
            }
        }

        return best;
    }

    // Rules out most cuts without a division or a root. All terms are multiplied by the squares of both counts. The square of the sum of
    // two deviations is at least the larger variance plus three times the smaller one.
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static bool MayBeat(
        double distance,
        (double Count, double Sum, double Squares) low,
        (double Count, double Sum, double Squares) high
    )
    {
        var apart = (high.Sum * low.Count) - (low.Sum * high.Count);
        var below = ((low.Squares * low.Count) - (low.Sum * low.Sum)) * high.Count * high.Count;
        var above = ((high.Squares * high.Count) - (high.Sum * high.Sum)) * low.Count * low.Count;
        return apart * apart >= distance * distance * (below + above + (2 * double.MinNative(below, above)));
    }

    private static (double Mean, double Deviation) SpreadOf(float[] column)
    {
        var sum = 0.0;
        var squares = 0.0;
        foreach (var number in column)
        {
            sum += number;
        }

        var mean = sum / column.Length;
        foreach (var number in column)
        {
            squares += (number - mean) * (number - mean);
        }

        return (mean, Math.Sqrt(squares / column.Length));
    }

    private static (double Mean, double Deviation) Spread(int count, double sum, double squares)
    {
        var mean = sum / count;
        return (mean, Math.Sqrt(Math.Max(0, (squares / count) - (mean * mean))));
    }

    // A value of the windows, the highest number of the lower half, and how far the halves are apart.
    private readonly record struct Cut(int Value, float At, double Distance);

    private sealed class Group(SortedColumn[] columns, int[] members, int least)
    {
        private Cut? _cut;

        public int[] Rows => members;

        public float[][] Numbers => Array.ConvertAll(columns, static column => column.Numbers);

        public (double Mean, double Deviation)[] Spreads { get; } = Array.ConvertAll(columns, static column => SpreadOf(column.Numbers));

        public Cut Cut =>
            _cut ??= columns
                .Index()
                .Aggregate(default(Cut), (best, column) => Best(column.Item.Numbers, column.Index, members.Length, least, best));

        public Group[] Halves(int rowCount)
        {
            var (numbers, rows) = columns[Cut.Value];
            var at = Cut.At;
            var low = Array.FindIndex(numbers, number => number > at);
            return [Part(rows.AsSpan(..low), rowCount), Part(rows.AsSpan(low..), rowCount)];
        }

        private Group Part(ReadOnlySpan<int> rows, int rowCount)
        {
            var isKept = new byte[rowCount];
            var kept = rows.Length;
            foreach (var row in rows)
            {
                isKept[row] = 1;
            }

            return new(Array.ConvertAll(columns, column => column.Part(isKept, kept)), rows.ToArray(), least);
        }
    }
}
