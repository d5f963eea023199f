using System.Runtime.InteropServices;

namespace FlameEdge.Live.Playing.Scoring;

/// <summary>Measures how well scores rank faulty windows above healthy ones, without a threshold. 1 is perfect.</summary>
/// <remarks>Scores have two decimals and end at 999, so their counts need bounded memory.</remarks>
internal sealed class AveragePrecision
{
    private readonly Dictionary<double, (long All, long Faulty)> _counts = [];
    private long _all;
    private long _faulty;

    /// <summary>The share of faulty windows, which random scores reach; null without a faulty window.</summary>
    public double? ByChance => _faulty == 0 ? null : (double)_faulty / _all;

    /// <summary>Counts a window.</summary>
    public void Add(double score, bool isFaulty)
    {
        ref var count = ref CollectionsMarshal.GetValueRefOrAddDefault(_counts, score, out _);
        count.All++;
        count.Faulty += isFaulty ? 1 : 0;
        _all++;
        _faulty += isFaulty ? 1 : 0;
    }

    /// <summary>
    /// For each faulty window, takes the share of faulty windows among those that score at least as high. Returns the mean of these shares;
    /// null without a faulty window.
    /// </summary>
    public double? Value()
    {
        var all = 0L;
        var faulty = 0L;
        var sum = 0.0;
        foreach (var (_, count) in _counts.OrderByDescending(static pair => pair.Key))
        {
            all += count.All;
            faulty += count.Faulty;
            sum += (double)count.Faulty * faulty / all;
        }

        return _faulty == 0 ? null : sum / _faulty;
    }
}
