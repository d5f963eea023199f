using FlameEdge.Data.Csv;

namespace FlameEdge.Planning.Profiling;

/// <summary>Finds a column that counts up anew in each file, as the cycles or hours of a machine do.</summary>
internal sealed class CounterValues
{
    // Steps such as 0.1 differ by rounding.
    private const double Rounding = 1e-6;

    private double _latestStart = double.NegativeInfinity;
    private double _earliestEnd = double.PositiveInfinity;
    private double? _step;
    private bool _isBroken;

    /// <summary>
    /// True if the column rises by the same step in all files, is never below 0, and has a range that all files share. A number that
    /// runs on from file to file fails this. So do counters that are only known afterwards, such as the share of a life that has passed.
    /// </summary>
    public bool StartsAnew => !_isBroken && _step is not null && _latestStart < _earliestEnd;

    /// <summary>Adds the column of one file.</summary>
    public void Add(NumberColumn column)
    {
        var last = double.NaN;
        var step = double.PositiveInfinity;
        for (var row = 0; column.Numbers > 0 && row < column.Values.Count && !_isBroken; row++)
        {
            var value = column.Values[row];
            if (double.IsNaN(value))
            {
                continue;
            }

            _isBroken = value < 0 || value < last;
            _latestStart = double.IsNaN(last) ? Math.Max(_latestStart, value) : _latestStart;
            step = value > last ? Math.Min(step, value - last) : step;
            last = value;
        }

        if (double.IsFinite(step))
        {
            _step ??= step;
            _isBroken |= Math.Abs(step - _step.Value) > Rounding * step;
            _earliestEnd = Math.Min(_earliestEnd, last);
        }
    }
}
