namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Keeps the mean of each hour of four weeks, and runs the checks that need them.</summary>
internal sealed class WeeklyChecks
{
    private readonly long _hourTicks;
    private readonly string[] _names;
    private readonly PastHours _hours;
    private readonly double[] _sums;
    private readonly double[] _counts;

    /// <param name="names">The means.</param>
    public WeeklyChecks(DetectorSettings settings, string[] names)
    {
        _hourTicks = settings.Hour.Ticks;
        _names = names;
        _hours = new(names.Length);
        _sums = new double[names.Length];
        _counts = new double[names.Length];
        Week = new(settings, names, _hours);
        Drift = new(names, _hours);
    }

    public WeekProfile Week { get; }

    public SteadyDrift Drift { get; }

    public WeeklyHabits Habits { get; } = new();

    /// <summary>Takes the means of a window.</summary>
    public void Take(ReadOnlySpan<float> means, in Moment moment)
    {
        if (moment.PlantTicks / _hourTicks is var hour && hour != _hours.Present)
        {
            Begin(hour, moment);
        }

        if (!moment.Teaches(Lesson.Weeks))
        {
            Week.Reject(0, 0);
        }

        Drift.Note(means);
        for (var value = 0; value < means.Length; value++)
        {
            if (!float.IsNaN(means[value]))
            {
                _sums[value] += means[value];
                _counts[value]++;
            }
        }

        // The first minutes say too little about an hour.
        Week.Take(means, _sums, 2 * ((moment.PlantTicks % _hourTicks) + moment.Step.Ticks) >= _hourTicks ? _counts : [], moment.Age);
    }

    /// <summary>Learns the day.</summary>
    public void EndDay()
    {
        _hours.Open();
        Habits.Open();
        Week.EndDay();
    }

    /// <summary>Keeps a fault from becoming usual at its time of the week. The times are ticks of the <see cref="PlantClock"/>.</summary>
    public void Reject(long from, long to)
    {
        Habits.Forget(from / _hourTicks, to / _hourTicks);
        Week.Reject(_hours.Present - (from / _hourTicks) + WeekProfile.JudgedHours, _hours.Present - (to / _hourTicks));
    }

    /// <summary>Forgets the means and habits of some hours. The times are ticks of the <see cref="PlantClock"/>.</summary>
    public void Drop(long from, long to)
    {
        _hours.Forget(from / _hourTicks, to / _hourTicks);
        Habits.Forget(from / _hourTicks, to / _hourTicks);
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        var isSame = state.Values(_names);
        state.OfValues<double>(_sums);
        state.OfValues<double>(_counts);
        _hours.Walk(state);
        Week.Walk(state);
        Drift.Walk(state, isSame);
        Habits.Walk(state);
    }

    private void Begin(long hour, in Moment moment)
    {
        for (var value = 0; value < _names.Length; value++)
        {
            _hours[0, value] = (float)(_sums[value] / _counts[value]);
        }

        Array.Clear(_sums);
        Array.Clear(_counts);
        Week.EndHour(moment.Age);

        // Summer time skips one hour.
        if (hour - _hours.Present is not (1 or 2))
        {
            Week.Interrupt();
        }

        _hours.MoveTo(hour);
        Week.BeginHour();
        Habits.MoveTo(hour);
        Drift.BeginHour(moment);
    }
}
