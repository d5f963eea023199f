namespace FlameEdge.Data.Csv.Times;

/// <summary>A set of times that grows by sorted lists, and finds the neighbours of a time.</summary>
/// <remarks>Each list is less than half as long as the one before it, so there are few lists and few merges.</remarks>
internal sealed class SeenTimes
{
    private readonly List<double[]> _lists = [];

    /// <summary>The earliest time.</summary>
    public double First { get; private set; } = double.PositiveInfinity;

    /// <summary>The latest time.</summary>
    public double Last { get; private set; } = double.NegativeInfinity;

    /// <summary>Adds at least one time, in ascending order.</summary>
    public void Add(double[] times)
    {
        First = Math.Min(First, times[0]);
        Last = Math.Max(Last, times[^1]);
        while (_lists.Count > 0 && _lists[^1].Length <= 2L * times.Length)
        {
            times = [.. _lists[^1], .. times];
            Array.Sort(times);
            _lists.RemoveAt(_lists.Count - 1);
        }

        _lists.Add(times);
    }

    /// <summary>The nearest times on both sides; the time itself if it is in the set, and infinite if there is none.</summary>
    public (double Before, double After) Around(double time)
    {
        var before = double.NegativeInfinity;
        var after = double.PositiveInfinity;
        foreach (var list in _lists)
        {
            var at = Array.BinarySearch(list, time);
            if (at >= 0)
            {
                return (time, time);
            }

            if (~at > 0)
            {
                before = Math.Max(before, list[~at - 1]);
            }

            if (~at < list.Length)
            {
                after = Math.Min(after, list[~at]);
            }
        }

        return (before, after);
    }
}
