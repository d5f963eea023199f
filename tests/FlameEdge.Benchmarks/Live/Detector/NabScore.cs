using FlameEdge.Live.Playing;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>NAB's own score with its standard profile (Lavin and Ahmad, 2015): 100 is perfect, and no alarm at all gives 0.</summary>
internal sealed class NabScore
{
    private const double FalseWeight = 0.11;

    // A series begins with a time to learn: this share of its rows, and at most so many.
    private const double LearnedShare = 0.15;
    private const int MostLearned = 750;

    // The curve of the points falls this steeply, and ends so many lengths of a fault behind it.
    private const double Steepness = 5,
        Reach = 3;

    private double _points;
    private int _faults;

    /// <summary>The score of all series so far.</summary>
    public double Value => 100 * (_points + _faults) / (2 * _faults);

    /// <summary>Counts a series.</summary>
    /// <param name="series">One machine whose rows are evenly spaced.</param>
    /// <param name="windows">What the monitor made of it.</param>
    public void Add(RecordedFleet series, IEnumerable<PlayedWindow> windows)
    {
        var first = Math.Min((int)(LearnedShare * series.Rows.Count), MostLearned);
        var faults = series.Faults.Select(fault => new Fault(RowAt(fault.From), RowAt(fault.To))).ToList();
        var posts = windows
            .Where(static window => window.Posted is not null)
            .Select(window => RowAt(window.Time))
            .Where(row => row >= first)
            .ToList();
        foreach (var (from, to) in faults.Where(fault => fault.Last >= first))
        {
            var hit = posts.FindIndex(row => row >= from && row <= to);
            _points += hit < 0 ? -1 : Curve(-(to - posts[hit] + 1.0) / (to - from + 1)) / Curve(-1);
            _faults++;
        }

        foreach (var row in posts.Where(row => !faults.Exists(fault => row >= fault.First && row <= fault.Last)))
        {
            var at = faults.FindLastIndex(fault => fault.Last < row);
            _points += FalseWeight * (at < 0 ? -1 : Curve((double)(row - faults[at].Last) / (faults[at].Last - faults[at].First)));
        }

        int RowAt(DateTimeOffset time) => (int)Math.Round((time - series.Rows[0].Time) / series.Pace);
    }

    private static double Curve(double place) => place > Reach ? -1 : (2 / (1 + Math.Exp(Steepness * place))) - 1;
}
