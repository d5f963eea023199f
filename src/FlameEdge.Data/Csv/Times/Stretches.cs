using System.Runtime.InteropServices;

namespace FlameEdge.Data.Csv.Times;

/// <summary>Cuts one series into stretches in which time goes forward. 'ahead' and 'lags' never reach into another stretch.</summary>
/// <remarks>
/// After a step back, rows either fill a gap or repeat a time that has rows already. Rows that fill a gap are sorted in.
/// A short repetition is a clock that was set back. A long one is another series, and starts a new stretch.
/// </remarks>
internal sealed class Stretches
{
    // At the end of summer time, one hour repeats; in a few places, two hours do.
    private const double LongestDoubled = 2 * 3600;

    // Fewer rows than this among earlier times count as late rows. Without a steady rate the limit is higher, because late rows then leave
    // no visible gap.
    private const int FewestRepeating = 3,
        FewestRepeatingUnsteady = 8;

    // In a shuffled file, half of the steps go back. A short shuffled file may have far fewer by chance, but its rate is never steady.
    private const double ShuffledShare = 0.4,
        ShuffledShareUnsteady = 0.25;

    // A rate is steady if seven of ten steps are within a quarter of the usual one.
    private const double SteadyShare = 0.7,
        SteadyDeviation = 0.25;

    private readonly TimedRows _rows;
    private readonly List<(double First, double Last)> _doubled = [];
    private readonly List<int> _open = [];
    private SeenTimes _seen = new();
    private double _step;
    private bool _isSteady;

    private Stretches(TimedRows rows) => _rows = rows;

    /// <summary>The rows of each stretch, in the order of their times.</summary>
    public List<int[]> All { get; } = [];

    /// <summary>The rows of times that the clock showed twice.</summary>
    public List<int> Doubled { get; } = [];

    /// <summary>Cuts a series.</summary>
    /// <param name="rows">The file.</param>
    /// <param name="series">At least one of its rows, in the file's order.</param>
    public static Stretches Of(TimedRows rows, int[] series)
    {
        var stretches = new Stretches(rows);
        var (rises, falls) = StepsOf(rows.Times, series);
        int[] forward = falls > rises ? [.. Enumerable.Reverse(series)] : series;
        var against = Math.Min(rises, falls);
        if (against > 0)
        {
            stretches.MeasureRate(forward);
        }

        if (against == 0 || against > (stretches._isSteady ? ShuffledShare : ShuffledShareUnsteady) * (rises + falls))
        {
            stretches.All.Add(rows.Sorted(forward));
            return stretches;
        }

        foreach (var run in Runs(rows.Times, forward))
        {
            stretches.Add(run);
        }

        stretches.Close();
        return stretches;
    }

    /// <summary>Cuts rows at each step back.</summary>
    public static IEnumerable<int[]> Runs(double[] times, int[] rows)
    {
        for (var (start, end) = (0, 1); end <= rows.Length; end++)
        {
            if (end == rows.Length || times[rows[end]] < times[rows[end - 1]])
            {
                yield return rows[start..end];
                start = end;
            }
        }
    }

    /// <summary>How often time goes forward, and how often back, from one row to the next.</summary>
    public static (int Rises, int Falls) StepsOf(double[] times, int[] rows)
    {
        var rises = 0;
        var falls = 0;
        for (var at = 1; at < rows.Length; at++)
        {
            rises += times[rows[at]] > times[rows[at - 1]] ? 1 : 0;
            falls += times[rows[at]] < times[rows[at - 1]] ? 1 : 0;
        }

        return (rises, falls);
    }

    /// <summary>The seconds of all steps forward within some lists of rows, in ascending order.</summary>
    public static List<double> SortedSteps(double[] times, IEnumerable<int[]> lists)
    {
        List<double> steps = [];
        foreach (var rows in lists)
        {
            steps.EnsureCapacity(steps.Count + rows.Length);
            for (var at = 1; at < rows.Length; at++)
            {
                if (times[rows[at]] > times[rows[at - 1]])
                {
                    steps.Add(times[rows[at]] - times[rows[at - 1]]);
                }
            }
        }

        // At a fixed rate all steps are equal.
        if (steps.Count > 0 && CollectionsMarshal.AsSpan(steps).ContainsAnyExcept(steps[0]))
        {
            steps.Sort();
        }

        return steps;
    }

    /// <summary>True if most steps are near the median step. The list must be sorted and not empty.</summary>
    public static bool AreSteady(List<double> steps)
    {
        var usual = steps[steps.Count / 2];
        return steps.Count(step => Math.Abs(step - usual) <= SteadyDeviation * usual) >= SteadyShare * steps.Count;
    }

    private void MeasureRate(int[] forward)
    {
        var steps = SortedSteps(_rows.Times, [forward]);
        _step = steps[steps.Count / 2];
        _isSteady = AreSteady(steps);
    }

    private void Add(int[] run)
    {
        var times = Array.ConvertAll(run, row => _rows.Times[row]);
        if (Repeating(times) is { Count: >= FewestRepeating } repeating)
        {
            var first = repeating[0];
            var last = repeating[^1];

            // Short recordings that each count from zero repeat each other for less than two hours.
            var isLong = last - first >= LongestDoubled || first <= _seen.First + (_step / 2) || repeating.Count * 2 >= _open.Count;
            if (!isLong)
            {
                _doubled.Add((first - (_step / 2), last + (_step / 2)));
            }
            else if (_isSteady || repeating.Count >= FewestRepeatingUnsteady)
            {
                Close();
            }
        }

        _open.AddRange(run);
        _seen.Add(times);
    }

    // At a steady rate, returns the times that are close to an earlier row. Otherwise returns the first time in each gap between two rows.
    private List<double> Repeating(double[] times)
    {
        List<double> repeating = [];
        var lastGap = double.NaN;
        foreach (var time in times.TakeWhile(time => time <= _seen.Last + (_step / 2)))
        {
            var (before, after) = _seen.Around(time);
            if (_isSteady ? Math.Min(time - before, after - time) <= _step / 2 : before != lastGap && double.IsFinite(after - before))
            {
                repeating.Add(time);
            }

            lastGap = before;
        }

        return repeating;
    }

    private void Close()
    {
        var sorted = _rows.Sorted(_open);
        All.Add(sorted);
        _doubled.Sort();
        var next = 0;
        var until = double.NegativeInfinity;
        foreach (var row in sorted)
        {
            while (next < _doubled.Count && _doubled[next].First <= _rows.Times[row])
            {
                until = Math.Max(until, _doubled[next++].Last);
            }

            if (_rows.Times[row] <= until)
            {
                Doubled.Add(row);
            }
        }

        _open.Clear();
        _doubled.Clear();
        _seen = new();
    }
}
