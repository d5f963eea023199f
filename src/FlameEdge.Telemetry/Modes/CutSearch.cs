using System.Numerics;
using System.Runtime.CompilerServices;

namespace FlameEdge.Telemetry.Modes;

/// <summary>Finds the place at which windows fall into the two halves that are furthest apart. Not thread-safe.</summary>
/// <param name="mostRows">The most windows of a search.</param>
/// <param name="least">The least number of windows of a half.</param>
internal sealed class CutSearch(int mostRows, int least)
{
    // The bound counts only this part of the resolution. The rest covers its errors of rounding.
    private const double SafePart = 0.9;

    // For each place between two different numbers: the count, the sum and the sum of squares of the numbers below it.
    private readonly double[] _counts = new double[mostRows + Vector<double>.Count];
    private readonly double[] _sums = new double[mostRows + Vector<double>.Count];
    private readonly double[] _squares = new double[mostRows + Vector<double>.Count];

    /// <summary>The best cut of any value. The windows that miss that value belong to neither half.</summary>
    public Cut Best(SortedColumn[] columns, int rowCount)
    {
        var best = default(Cut);
        for (var value = 0; value < columns.Length; value++)
        {
            var column = columns[value].Numbers;
            if (rowCount - column.Length <= ModeFinder.LeastPart * rowCount && column.Length >= 2 * least)
            {
                best = Better(best, column, value);
            }
        }

        return best;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private Cut Better(Cut best, float[] column, int value)
    {
        // Work relative to the median, because the squares of large numbers would swallow a small deviation.
        double middle = column[column.Length / 2];
        var resolution = Spread.Resolution * Math.Abs(middle);
        var (places, all) = AddUp(column, middle);
        for (
            var at = Next(0, places, all, best.Distance, resolution);
            at < places;
            at = Next(at + 1, places, all, best.Distance, resolution)
        )
        {
            var below = Spread.Of(_counts[at], _sums[at], _squares[at]);
            var above = Spread.Of(all.Count - _counts[at], all.Sum - _sums[at], all.Squares - _squares[at]);
            var distance = (above.Mean - below.Mean) / (below.Deviation + above.Deviation + resolution);
            if (distance > best.Distance)
            {
                best = new(value, column[(int)_counts[at] - 1], distance);
            }
        }

        return best;
    }

    // Each place is written, and the next overwrites one that is no cut: a branch here could not be predicted.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private (int Places, Sums All) AddUp(float[] column, double middle)
    {
        var (counts, sums, squares) = (_counts, _sums, _squares);
        var (first, last) = (Math.Max(least, 1), column.Length - Math.Max(least, 1));
        var (places, count, sum, square) = (0, 0.0, 0.0, 0.0);
        for (var low = 1; low <= column.Length; low++)
        {
            var step = column[low - 1] - middle;
            count++;
            sum += step;
            square += step * step;
            if (low >= first && low <= last)
            {
                counts[places] = count;
                sums[places] = sum;
                squares[places] = square;
                places += column[low] > column[low - 1] ? 1 : 0;
            }
        }

        return (places, new(count, sum, square));
    }

    // The next place that may beat a distance. This rules out most places without a division or a root: all terms are multiplied by both
    // counts, and the square of the sum of two deviations is at least the larger variance plus three times the smaller one.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private int Next(int at, int places, Sums all, double distance, double resolution)
    {
        var (count, sum, squares) = (Vector.Create(all.Count), Vector.Create(all.Sum), Vector.Create(all.Squares));
        var (squared, margin) = (Vector.Create(distance * distance), Vector.Create(SafePart * distance * resolution));
        for (; at < places; at += Vector<double>.Count)
        {
            var (lowCount, lowSum) = (new Vector<double>(_counts, at), new Vector<double>(_sums, at));
            var (highCount, highSum) = (count - lowCount, sum - lowSum);
            var lowSquares = new Vector<double>(_squares, at);
            var apart = (highSum * lowCount) - (lowSum * highCount) - (margin * lowCount * highCount);
            var below = ((lowSquares * lowCount) - (lowSum * lowSum)) * highCount * highCount;
            var above = (((squares - lowSquares) * highCount) - (highSum * highSum)) * lowCount * lowCount;
            var mayBeat = Vector.GreaterThanOrEqual(apart * apart, squared * (below + above + (2 * Vector.MinNative(below, above))));
            if (mayBeat != Vector<long>.Zero)
            {
                return at + Vector.IndexOfWhereAllBitsSet(mayBeat);
            }
        }

        return places;
    }

    /// <summary>A value of the windows, the highest number of the lower half, and how far the halves are apart.</summary>
    internal readonly record struct Cut(int Value, float At, double Distance);

    private readonly record struct Sums(double Count, double Sum, double Squares);
}
