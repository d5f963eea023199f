namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The check <c>drift</c>: a value has moved steadily in one direction for nearly four weeks.</summary>
/// <remarks>
/// The other checks learn such a change as fast as it comes. This one compares the levels of four weeks.
/// </remarks>
/// <param name="names">The means.</param>
/// <param name="hours">The mean of each hour.</param>
internal sealed class SteadyDrift(string[] names, PastHours hours)
{
    // The load of a plant often grows for two or three weeks, so a drift must show in four.
    private const int Weeks = PastHours.Weeks;

    // The first and the last week differ by this part of the value, and by this many times its change from day to day.
    private const double LeastPart = 0.09;
    private const double TimesNoise = 9;

    // Each week adds at least this part of the drift.
    private const double PartOfWeek = 0.2;

    private const int HoursApart = 6;

    private readonly (double Score, float Level, float Before)[] _found = new (double, float, float)[names.Length];
    private readonly long[] _acceptedUntil = new long[names.Length];
    private readonly float[] _last = Row.Unknown<float>(names.Length);
    private readonly long[] _rises = new long[names.Length];
    private readonly long[] _falls = new long[names.Length];
    private long _judgedAt;

    // The level of the drifting value before its drift.
    private float _before;

    /// <summary>The drift that was found.</summary>
    public HeldDrift Held { get; } = new();

    /// <summary>The highest score, whose limit is 1; NaN before three weeks are known.</summary>
    public double OfLimit { get; private set; } = double.NaN;

    /// <summary>Notes the means of a window. A value that seldom turns is a counter or a store that fills, and is not judged.</summary>
    public void Note(ReadOnlySpan<float> means)
    {
        for (var value = 0; value < means.Length; value++)
        {
            _rises[value] += means[value] > _last[value] ? 1 : 0;
            _falls[value] += means[value] < _last[value] ? 1 : 0;
            _last[value] = means[value];
        }
    }

    /// <summary>Judges the values at the start of an hour, four times a day.</summary>
    public void BeginHour(in Moment moment)
    {
        if (hours.Present / HoursApart != _judgedAt)
        {
            Judge();
            if (Held.IsOn)
            {
                Hold(moment.Has(WindowFacts.KnownFault));
            }
            else if (!moment.Has(WindowFacts.Wandering))
            {
                Begin();
            }
        }
    }

    /// <summary>Accepts the present drifts for four weeks.</summary>
    public void Accept()
    {
        for (var value = 0; value < names.Length; value++)
        {
            if (_found[value].Score > 0.5 || value == Held.Value)
            {
                _acceptedUntil[value] = hours.Present + (PastHours.Weeks * PastHours.Week);
            }
        }

        Judge();
    }

    /// <summary>The value that drifts, if there is one.</summary>
    public IEnumerable<Finding> Findings()
    {
        if (Held.Value is >= 0 and var value && float.IsFinite(_found[value].Level))
        {
            yield return new(Check.Drift, names[value], _found[value].Level, _before, _before) { Expected = _before };
        }
    }

    /// <inheritdoc cref="PastHours.Walk"/>
    /// <param name="hasSameValues">False if the stored values have other places. A drift must be found again then.</param>
    public void Walk(StateWalk state, bool hasSameValues)
    {
        state.OfValues<long>(_acceptedUntil);
        state.OfValues<long>(_rises);
        state.OfValues<long>(_falls);
        if (state.Version >= DailyChecks.WithFar)
        {
            state.Number(ref _before);
            Held.Walk(state, hasSameValues ? names.Length : 0);
        }

        if (state.IsReading)
        {
            Judge();
        }

        if (state.Version < DailyChecks.WithFar)
        {
            Begin();
        }
    }

    private static double ScoreOf(ReadOnlySpan<float> days, ReadOnlySpan<float> weeks)
    {
        var drift = weeks[0] - weeks[^1];
        var isSteady = (days[0] - weeks[2]) / drift > 0.5;
        for (var week = 1; week < Weeks; week++)
        {
            isSteady &= (weeks[week - 1] - weeks[week]) / drift > PartOfWeek;
        }

        var least = Math.Max(LeastPart * Math.Min(Math.Abs(weeks[0]), Math.Abs(weeks[^1])), TimesNoise * NoiseOf(days, drift));
        return isSteady ? Math.Abs(drift) / least : 0;
    }

    // The median change from one day to the next, without the drift.
    private static double NoiseOf(ReadOnlySpan<float> days, float drift)
    {
        Span<float> changes = stackalloc float[days.Length - 1];
        var count = 0;
        var ofDay = drift / (days.Length - LimitRule.DaysOfWeek);
        for (var day = 0; day < changes.Length; day++)
        {
            if (Math.Abs(days[day] - days[day + 1] - ofDay) is not float.NaN and var change)
            {
                changes[count++] = change;
            }
        }

        changes[..count].Sort();
        return changes[count / 2];
    }

    private void Judge()
    {
        _judgedAt = hours.Present / HoursApart;
        OfLimit = double.NaN;
        Span<float> weeks = stackalloc float[Weeks];
        Span<float> days = stackalloc float[Weeks * LimitRule.DaysOfWeek];
        for (var value = 0; value < names.Length; value++)
        {
            FindLevels(value, days);
            for (var week = 0; week < Weeks; week++)
            {
                weeks[week] = MiddleOf(days.Slice(week * LimitRule.DaysOfWeek, LimitRule.DaysOfWeek));
            }

            var turns = 2 * Math.Min(_rises[value], _falls[value]) > Math.Max(_rises[value], _falls[value]);
            var score = turns && hours.Present >= _acceptedUntil[value] ? ScoreOf(days, weeks) : 0;
            _found[value] = (float.IsNaN(weeks[0] - weeks[^1]) ? double.NaN : score, weeks[0], weeks[^1]);
            OfLimit = double.MaxNumber(OfLimit, _found[value].Score);
        }
    }

    private void Hold(bool isKnownFault)
    {
        // A day of rest is far from the old level too, so it does not end the drift.
        var value = Held.Value;
        Span<float> lastDay = stackalloc float[1];
        FindLevels(value, lastDay);
        Held.Follow(_found[value].Level - _before, isKnownFault ? 0 : (double)HoursApart / PastHours.Day);
        if (Held.HasSettled)
        {
            Accept();
        }
        else if (Held.PartOf(lastDay[0] - _before) is > -HeldDrift.Back and < HeldDrift.Back)
        {
            Held.Clear();
        }
    }

    private void Begin()
    {
        for (var value = 0; Held.Value < 0 && value < names.Length; value++)
        {
            if (_found[value].Score > 1 && _found[value].Score >= OfLimit)
            {
                _before = _found[value].Before;
                Held.Begin(value, _found[value].Level - _before);
            }
        }
    }

    // NaN sorts first, so this is NaN if most days are unknown.
    private static float MiddleOf(ReadOnlySpan<float> week)
    {
        Span<float> sorted = stackalloc float[LimitRule.DaysOfWeek];
        week.CopyTo(sorted);
        sorted.Sort();
        return sorted[LimitRule.DaysOfWeek / 2];
    }

    // The mean of the hours in the upper half of a day's range. A machine that idles shows its wear only in those.
    private static float LevelOf(Span<float> day)
    {
        var (lowest, highest) = (float.NaN, float.NaN);
        foreach (var mean in day)
        {
            lowest = float.MinNumber(lowest, mean);
            highest = float.MaxNumber(highest, mean);
        }

        // Each hour is written, and the next overwrites a low one: a branch here could not be predicted.
        var count = 0;
        foreach (var mean in day)
        {
            day[count] = mean;
            count += mean - lowest >= highest - mean ? 1 : 0;
        }

        var sum = 0.0;
        foreach (var mean in day[..count])
        {
            sum += mean;
        }

        return (float)(sum / count);
    }

    private void FindLevels(int value, Span<float> days)
    {
        Span<float> means = stackalloc float[days.Length * PastHours.Day];
        hours.CopyTo(means, value);
        for (var day = 0; day < days.Length; day++)
        {
            days[day] = LevelOf(means.Slice(day * PastHours.Day, PastHours.Day));
        }
    }
}
