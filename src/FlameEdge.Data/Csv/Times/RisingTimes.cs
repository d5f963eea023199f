using System.Runtime.InteropServices;

namespace FlameEdge.Data.Csv.Times;

/// <summary>Follows series whose times rise, and finds how far from a row its partners can be.</summary>
/// <param name="reach">The most seconds between a row and the time of a partner.</param>
internal sealed class RisingTimes(double reach)
{
    // The steps of a logger differ by some thousand milliseconds.
    private const int MostSteps = 1 << 18;

    private readonly Dictionary<string, Series> _series = new(StringComparer.Ordinal);
    private readonly Dictionary<double, int> _steps = [];
    private HashSet<Series> _present = [];
    private int _farthest;
    private int _longestGap;

    /// <summary>The most rows between a row and the first one of its series that is out of reach.</summary>
    public long Margin => (long)_farthest + _longestGap;

    /// <inheritdoc cref="TimeLine.Tolerance"/>
    public double Tolerance
    {
        get
        {
            var below = _steps.Values.Sum() / 2;
            return _steps.OrderBy(static step => step.Key).FirstOrDefault(step => (below -= step.Value) < 0).Key / 2;
        }
    }

    /// <summary>Adds the next rows of the file. Returns false if a row has no time, or none after that of the one before it.</summary>
    /// <param name="rows">The series of each row, its number in the file, and its seconds.</param>
    public bool TryAdd(IEnumerable<(string Series, int Row, double Time)> rows)
    {
        HashSet<Series> present = [];
        foreach (var (name, row, time) in rows)
        {
            if (!_series.TryGetValue(name, out var series))
            {
                series = new() { Last = (row, double.NegativeInfinity), Oldest = row };
                _series.Add(name, series);
            }

            if (!(time > series.Last.Time))
            {
                return false;
            }

            present.Add(series);
            Add(series, row, time);
        }

        // A series that has paused may never return. Its oldest row then counts until its last one is out of reach.
        foreach (var series in _present.Except(present))
        {
            series.Within = new([(series.Oldest, series.Last.Time)]);
        }

        _present = present;
        return _steps.Count <= MostSteps;
    }

    private void Add(Series series, int row, double time)
    {
        if (double.IsFinite(series.Last.Time))
        {
            CollectionsMarshal.GetValueRefOrAddDefault(_steps, time - series.Last.Time, out _)++;
        }

        while (series.Within.TryPeek(out var first) && first.Time <= time - reach)
        {
            series.Oldest = series.Within.Dequeue().Row;
        }

        _farthest = Math.Max(_farthest, row - series.Oldest);
        _longestGap = Math.Max(_longestGap, row - series.Last.Row);
        series.Last = (row, time);
        series.Within.Enqueue(series.Last);
    }

    private sealed class Series
    {
        public Queue<(int Row, double Time)> Within { get; set; } = [];

        public (int Row, double Time) Last { get; set; }

        // The last row that is out of reach, or else the first row.
        public int Oldest { get; set; }
    }
}
