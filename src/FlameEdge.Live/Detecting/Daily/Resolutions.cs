namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The smallest meaningful difference of each value. It follows from the value's size on its first day.</summary>
/// <param name="count">The number of values.</param>
internal sealed class Resolutions(int count)
{
    private readonly double[] _known = Row.Unknown<double>(count);
    private readonly double[] _sums = new double[count];
    private readonly double[] _counts = new double[count];

    /// <summary>The resolution of a value; NaN until the value's first day is over.</summary>
    public double this[int value] => _known[value];

    /// <summary>Notes a window.</summary>
    public void Note(ReadOnlySpan<float> values)
    {
        for (var value = 0; value < count; value++)
        {
            if (double.IsNaN(_known[value]) && !float.IsNaN(values[value]))
            {
                _sums[value] += Math.Abs(values[value]);
                _counts[value]++;
            }
        }
    }

    /// <summary>Ends the first day for all values that have arrived.</summary>
    public void EndDay()
    {
        for (var value = 0; value < count; value++)
        {
            _known[value] = (SensorStep.LeastPart * _sums[value] / _counts[value]) + SensorStep.Least;
        }
    }

    /// <summary>Writes or reads the state, like <see cref="DailyChecks.Walk"/>. A reader finds the values by name.</summary>
    public void Walk(StateWalk state, int rows = 1)
    {
        state.OfValues<double>(_known, rows);
        state.OfValues<double>(_sums, rows);
        state.OfValues<double>(_counts, rows);
    }
}
