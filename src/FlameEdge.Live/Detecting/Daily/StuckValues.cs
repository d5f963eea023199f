namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The check <c>stuck</c>: a mean that usually changes within hours has stayed exactly the same for much longer.</summary>
/// <param name="settings">Provides the length of a day.</param>
/// <param name="names">The means. All times are in seconds.</param>
internal sealed class StuckValues(DetectorSettings settings, string[] names)
{
    private const int FewestDays = 3;
    private const int FewestWindows = 12;

    // A value is lively if it never stays the same for more than this many hours. Only lively values are checked.
    private const int LongestLively = 6;
    private const int TimesLongest = 3;
    private readonly float[] _last = Row.Unknown<float>(names.Length);
    private readonly double[] _runs = new double[names.Length];
    private readonly double[] _limits = Row.Unknown<double>(names.Length);

    // A run is a time in which a value stays the same. This is true while a run that people have marked as usual continues.
    private readonly bool[] _accepted = new bool[names.Length];

    // The number of the last run that passed its limit and then ended, and a number at which that has happened twice.
    // A machine rests at that number, as at 0 on weekends.
    private readonly float[] _ended = Row.Unknown<float>(names.Length);
    private readonly float[] _rests = Row.Unknown<float>(names.Length);

    // The longest run of each value on each day. It is NaN if the value did not come.
    private readonly List<float[]> _days = [];
    private float[] _today = Row.Unknown<float>(names.Length);
    private double _step;

    /// <summary>True if at least one value changes often enough to be checked.</summary>
    public bool IsReady => !Array.TrueForAll(_limits, double.IsNaN);

    /// <summary>The longest current run as a fraction of its limit; NaN if no lively value has arrived.</summary>
    public double OfLimit { get; private set; } = double.NaN;

    /// <summary>Judges the means of a window.</summary>
    public void Judge(ReadOnlySpan<float> means, in Moment moment)
    {
        var highest = double.NaN;
        _step = moment.Step.TotalSeconds;
        for (var value = 0; value < names.Length; value++)
        {
            if (float.IsNaN(means[value]))
            {
                continue;
            }

            var isSame = means[value] == _last[value];
            if (!isSame && _runs[value] > _limits[value] && moment.Teaches(Lesson.Stillness))
            {
                _rests[value] = _last[value] == _ended[value] ? _last[value] : _rests[value];
                _ended[value] = _last[value];
            }

            _last[value] = means[value];
            _runs[value] = isSame && means[value] != _rests[value] ? _runs[value] + moment.Passed.TotalSeconds : 0;
            _accepted[value] &= isSame;
            if (_accepted[value])
            {
                CountRun(value);
            }

            highest = double.MaxNumber(highest, _runs[value] / _limits[value]);
        }

        OfLimit = highest;
    }

    /// <summary>Notes the runs of the last window for the end of the day.</summary>
    public void Learn(ReadOnlySpan<float> means)
    {
        for (var value = 0; value < names.Length; value++)
        {
            _today[value] = float.IsNaN(means[value]) ? _today[value] : float.MaxNumber(_today[value], (float)_runs[value]);
        }
    }

    /// <summary>Learns the day. For a value beyond its limit, the day does not count, and the limit stays while the run lasts.</summary>
    public void EndDay()
    {
        for (var value = 0; value < names.Length; value++)
        {
            _today[value] = _today[value] > _limits[value] ? 0 : _today[value];
        }

        if (!Array.TrueForAll(_today, float.IsNaN))
        {
            _days.Keep(_today, LimitRule.MaxDays);
            _today = Row.Unknown<float>(names.Length);
        }

        for (var value = 0; value < names.Length; value++)
        {
            _limits[value] = _runs[value] > _limits[value] ? _limits[value] : LimitOf(value);
        }
    }

    /// <summary>Handles an alarm that a person marked as usual. Runs beyond their limit are learned for as long as they continue.</summary>
    public void Accept()
    {
        for (var value = 0; value < names.Length; value++)
        {
            if (_runs[value] > _limits[value] || _today[value] > _limits[value])
            {
                _accepted[value] = true;
                CountRun(value);
            }
        }
    }

    /// <summary>Handles the means of windows that people have marked as unusual. No machine rests at these numbers.</summary>
    public void Reject(IEnumerable<float[]> windows)
    {
        foreach (var (value, number) in windows.SelectMany(static means => means.Index()))
        {
            _ended[value] = number == _ended[value] ? float.NaN : _ended[value];
        }
    }

    /// <summary>The values that have passed their limit, the furthest first.</summary>
    public IEnumerable<Finding> Findings() =>
        from value in Enumerable.Range(0, names.Length)
        where _runs[value] > _limits[value]
        orderby _runs[value] / _limits[value] descending
        select new Finding(Check.Stuck, names[value], _last[value], _last[value], _last[value])
        {
            Stillness = (TimeOf(_runs[value]), TimeOf(Longest(value) + _step)),
        };

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Values(names);
        state.Number(ref _step);
        state.OfValues<float>(_last);
        state.OfValues<double>(_runs);
        state.OfValues<double>(_limits);
        state.OfValues<bool>(_accepted);
        state.OfValues<float>(_today);
        state.List(_days, LimitRule.MaxDays, () => Row.Unknown<float>(names.Length), day => state.OfValues<float>(day));
        if (state.Version >= DailyChecks.WithFar)
        {
            state.OfValues<float>(_ended);
            state.OfValues<float>(_rests);
        }
    }

    private static TimeSpan TimeOf(double seconds) => TimeSpan.FromSeconds(int.CreateSaturating(seconds));

    // Until the day ends the value has no limit, so that the day counts.
    private void CountRun(int value)
    {
        _limits[value] = double.NaN;
        _today[value] = float.MaxNumber(_today[value], (float)_runs[value]);
    }

    private double Longest(int value) => _days.Aggregate(0f, (longest, day) => float.MaxNumber(longest, day[value]));

    private double LimitOf(int value)
    {
        var hour = settings.Hour.TotalSeconds;
        var isLively = _days.Count(day => !float.IsNaN(day[value])) >= FewestDays && Longest(value) <= LongestLively * hour;
        return isLively ? Math.Max(TimesLongest * Longest(value), Math.Max(FewestWindows * _step, hour)) : double.NaN;
    }
}
