namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The usual level of each value at each hour of the day. It changes only at the end of a day.</summary>
/// <param name="count">The number of values.</param>
/// <param name="day">The length of a day.</param>
internal sealed class HourProfile(int count, TimeSpan day)
{
    // The daily factor on the weight of earlier days. About a week counts.
    private const double Fade = 6.0 / 7;
    private readonly double[] _sums = new double[PastHours.Day * count];
    private readonly double[] _counts = new double[PastHours.Day * count];
    private readonly float[] _means = Row.Unknown<float>(PastHours.Day * count);

    /// <summary>
    /// Writes the usual values for this time, interpolated between the middles of two hours. NaN for a value with no learned day.
    /// </summary>
    public void At(long plantTicks, Span<float> usual)
    {
        var place = HourOf(plantTicks) + PastHours.Day - 0.5;
        var part = (float)(place - (int)place);
        var before = _means.AsSpan((int)place % PastHours.Day * count, count);
        var after = _means.AsSpan(((int)place + 1) % PastHours.Day * count, count);
        for (var value = 0; value < count; value++)
        {
            usual[value] = (before[value] * (1 - part)) + (after[value] * part);
        }
    }

    /// <summary>Notes a window.</summary>
    public void Note(ReadOnlySpan<float> values, long plantTicks)
    {
        var start = (int)HourOf(plantTicks) * count;
        for (var value = 0; value < count; value++)
        {
            if (!float.IsNaN(values[value]))
            {
                _sums[start + value] += values[value];
                _counts[start + value]++;
            }
        }
    }

    /// <summary>Learns the day. An hour without windows gets the mean of all hours.</summary>
    public void EndDay()
    {
        for (var value = 0; value < count; value++)
        {
            var hours = Enumerable.Sequence(value, _sums.Length - 1, count);
            var ofDay = hours.Sum(at => _sums[at]) / hours.Sum(at => _counts[at]);
            foreach (var at in hours)
            {
                _means[at] = (float)(_counts[at] > 0 ? _sums[at] / _counts[at] : ofDay);
                _sums[at] *= Fade;
                _counts[at] *= Fade;
            }
        }
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.OfValues<double>(_sums, PastHours.Day);
        state.OfValues<double>(_counts, PastHours.Day);
        state.OfValues<float>(_means, PastHours.Day);
    }

    private double HourOf(long plantTicks) => (double)(plantTicks % day.Ticks) * PastHours.Day / day.Ticks;
}
