using FlameEdge.Telemetry;

namespace FlameEdge.Live.History;

/// <summary>Sums up rows to the least, the mean and the greatest of each value. Each window has the same weight.</summary>
internal sealed class RowSum(int valueCount)
{
    private readonly Figures[] _values = new Figures[valueCount];
    private int _count;

    /// <summary>Sums up rows of equal length. There must be at least one.</summary>
    public static RowSpread Of(IReadOnlyList<HistoryRow> rows)
    {
        var sum = new RowSum(rows[0].Values.Length);
        foreach (var row in rows)
        {
            sum.Add(row);
        }

        return sum.ToSpread();
    }

    public void Add(HistoryRow row)
    {
        var means = row.Spread?.Means ?? row.Values;
        var lows = row.Spread?.Lows ?? means;
        var highs = row.Spread?.Highs ?? means;
        var count = row.Spread?.Count ?? 1;
        _count += count;
        for (var at = 0; at < Math.Min(_values.Length, means.Length); at++)
        {
            if (float.IsFinite(means[at]))
            {
                ref var value = ref _values[at];
                value.Low = value.Count == 0 || lows[at] < value.Low ? lows[at] : value.Low;
                value.High = value.Count == 0 || highs[at] > value.High ? highs[at] : value.High;
                value.Sum += (double)means[at] * count;
                value.Count += count;
            }
        }
    }

    public RowSpread ToSpread() =>
        new(
            Array.ConvertAll(_values, static value => value.Count == 0 ? float.NaN : value.Low),
            Array.ConvertAll(_values, static value => (float)(value.Sum / value.Count)),
            Array.ConvertAll(_values, static value => value.Count == 0 ? float.NaN : value.High),
            _count
        );

    private record struct Figures(float Low, float High, double Sum, int Count);
}
