namespace FlameEdge.Planning.Profiling;

/// <summary>Finds a measured label whose last values in each file are new, as those of wear or of remaining life are.</summary>
internal sealed class LabelRanges
{
    private readonly List<(double Least, double Most)> _whole = [];
    private readonly List<(double Least, double Most)> _learned = [];
    private long _held;
    private long _outside;

    /// <summary>The number of files.</summary>
    public int Files => _whole.Count;

    /// <summary>
    /// The files that can be held back whole without narrowing the learned range. Empty if the last rows of each file serve as well.
    /// </summary>
    public IReadOnlyList<int> SpareFiles()
    {
        if (_whole.Count < 3 || _outside * 2 <= _held || Joined(_whole) == Joined(_learned))
        {
            return [];
        }

        var (least, most) = Joined(_whole);
        int[] ends = [_whole.FindIndex(file => file.Least <= least), _whole.FindIndex(file => file.Most >= most)];
        return [.. Enumerable.Range(0, _whole.Count).Except(ends).Where(at => double.IsFinite(_whole[at].Least))];
    }

    /// <summary>Adds the next file. It is compared with its own range, so that one short life does not hide the other ends.</summary>
    public void Add(LabelledRows rows)
    {
        var learned = Joined([]);
        var whole = learned;
        foreach (var row in rows)
        {
            whole = (Math.Min(whole.Least, row.Value), Math.Max(whole.Most, row.Value));

            // The held-out values of a measured label come last, so the learned range is complete. A class has the value 1.
            learned = row.IsHeld ? learned : whole;
            _held += row.IsHeld ? 1 : 0;
            _outside += row.Value < learned.Least || row.Value > learned.Most ? 1 : 0;
        }

        _learned.Add(learned);
        _whole.Add(whole);
    }

    private static (double Least, double Most) Joined(IEnumerable<(double Least, double Most)> ranges) =>
        ranges.Aggregate((Least: double.PositiveInfinity, Most: double.NegativeInfinity), static (all, one) =>
            (Math.Min(all.Least, one.Least), Math.Max(all.Most, one.Most))
        );
}
