using System.Runtime.CompilerServices;

namespace FlameEdge.Data;

/// <summary>Finds the failed reads among the values of one column. Not thread-safe.</summary>
/// <remarks>
/// A failed read lies beyond a wide gap. So does the extreme of a rare fault, but that is no logger's code.
/// It comes in several rows, or in a class that has hardly any others.
/// </remarks>
internal sealed class FailedReadSearch
{
    /// <summary>So many far values are a state of the machine.</summary>
    public const int RowsOfState = 5;

    // A code in a larger share of the rows has a meaning, such as 999 for "never". A full-scale number never has one.
    private const double MostShareOfCode = 0.25;

    // The usual values leave out one of this many at each end.
    private const int Tail = 20;

    // The least gap, in widths of the values before it. A few values show little of their width.
    private const double Gap = 10;
    private const double GapOfFew = 1000;

    // The extreme of a small class may lie this many gaps away. A farther one would flatten the column for the other classes.
    private const double GapsOfFault = 3;

    // No measurement is this many times the size of the others. More evidence is needed if a row or a whole column would be lost.
    private const double FeatureSizes = 1e3;
    private const double SureSizes = 1e6;

    // Values that differ by less than this share are one number, such as the means of windows that each hold one code.
    private const double Alike = 1e-4;

    private readonly List<double> _far = [];
    private readonly HashSet<double> _ofSmallClasses = [];
    private readonly (double Low, double High) _near = (double.NegativeInfinity, double.PositiveInfinity);
    private readonly double _gap;
    private double _least = double.PositiveInfinity;
    private double _most = double.NegativeInfinity;
    private long _count;

    /// <param name="sample">Values from all parts of the column. Each of them must be added too.</param>
    public FailedReadSearch(IEnumerable<double> sample)
    {
        double[] sorted = [.. sample.Where(static value => double.IsFinite(value) && !LoggerCodes.Has(value))];
        Array.Sort(sorted);
        _gap = sorted.Length < Tail ? GapOfFew : Gap;
        if (sorted.Length >= RowsOfState)
        {
            var cut = (sorted.Length + Tail - 1) / Tail;
            var reach = _gap * (sorted[^(cut + 1)] - sorted[cut]);
            _near = (sorted[cut] - reach, sorted[^(cut + 1)] + reach);
        }
    }

    /// <summary>Adds a value of the column. One that is not finite does not count.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Add(double value, bool isOfSmallClass = false)
    {
        if (value >= _least && value <= _most)
        {
            _count++;
        }
        else
        {
            AddOuter(value, isOfSmallClass);
        }
    }

    /// <summary>The range outside which values are failed reads. An end without failed reads is infinite.</summary>
    public (double Least, double Most) SoundRange(bool isLabel)
    {
        var most = End([.. _far.Where(value => value > _most).Order()], _least, _most, sign: 1, isLabel);
        var least = -End([.. _far.Where(value => value < _least).Select(static value => -value).Order()], -most, -_least, -1, isLabel);
        return (
            _far.Exists(value => value < least) ? least : double.NegativeInfinity,
            _far.Exists(value => value > most) ? most : double.PositiveInfinity
        );
    }

    private void AddOuter(double value, bool isOfSmallClass)
    {
        if (!double.IsFinite(value))
        {
            return;
        }

        _count++;
        if (value < _near.Low || value > _near.High)
        {
            _far.Add(value);
            if (isOfSmallClass)
            {
                _ofSmallClasses.Add(value);
            }

            return;
        }

        _least = Math.Min(_least, value);
        _most = Math.Max(_most, value);
    }

    // The largest sound value. For the lower end, all arguments are mirrored.
    private double End(double[] far, double start, double end, int sign, bool isLabel)
    {
        var next = 0;
        for (var at = 0; at < far.Length; at++)
        {
            while (next < far.Length && far[next] - far[at] <= _gap * (far[at] - start))
            {
                next++;
            }

            if (far[at] - end <= _gap * (end - start) || !IsFailed(far.AsSpan(at..next), start, end, sign, isLabel))
            {
                end = far[at];
            }
        }

        return end;
    }

    // Judges the first of a group of values that no gap divides. A column with only one value so far may be a switch.
    private bool IsFailed(ReadOnlySpan<double> group, double start, double end, int sign, bool isLabel)
    {
        var value = sign * group[0];
        var gap = group[0] - end;
        var size = Math.Max(Math.Abs(start), Math.Abs(end)) is > 0 and var largest ? largest : 1;
        var isRare = group.Length < RowsOfState;
        var isFrequent = !isRare && group.Count(group[0]) > MostShareOfCode * _count;
        if (gap > size && (isFrequent ? LoggerCodes.IsFullScale(value) : LoggerCodes.Has(value)))
        {
            return isRare || end > start;
        }

        if (gap > (isLabel || end == start ? SureSizes : FeatureSizes) * size)
        {
            return isRare || (end > start && group[group.Length * 3 / 4] - group[group.Length / 4] <= Alike * gap);
        }

        var isOfFault = _ofSmallClasses.Contains(value) && gap <= GapsOfFault * _gap * (end - start);
        return isRare && end > start && !isLabel && !isOfFault;
    }
}
