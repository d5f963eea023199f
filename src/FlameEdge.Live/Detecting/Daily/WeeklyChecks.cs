namespace FlameEdge.Live.Detecting.Daily;

/// <summary>Keeps the mean of each hour of four weeks, and runs the checks that need them.</summary>
/// <param name="names">The means.</param>
/// <param name="hours">Takes the mean of each hour.</param>
internal sealed class WeeklyChecks(DetectorSettings settings, string[] names, PastHours hours)
{
    private readonly long _hourTicks = settings.Hour.Ticks;
    private readonly double[] _sums = new double[names.Length];
    private readonly double[] _counts = new double[names.Length];

    public WeekProfile Week { get; } = new(settings, names, hours);

    public SteadyDrift Drift { get; } = new(names, hours);

    public WeeklyHabits Habits { get; } = new();

    /// <summary>Takes the means of a window.</summary>
    public void Take(ReadOnlySpan<float> means, in Moment moment)
    {
        if (moment.PlantTicks / _hourTicks is var hour && hour != hours.Present)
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
        hours.Open();
        Habits.Open();
        Week.EndDay();
    }

    /// <summary>Keeps a fault from becoming usual at its time of the week. The times are ticks of the <see cref="PlantClock"/>.</summary>
    public void Reject(long from, long to)
    {
        Habits.Forget(from / _hourTicks, to / _hourTicks);
        Week.Reject(hours.Present - (from / _hourTicks) + WeekProfile.JudgedHours, hours.Present - (to / _hourTicks));
    }

    /// <summary>Forgets the means and habits of some hours. The times are ticks of the <see cref="PlantClock"/>.</summary>
    public void Drop(long from, long to)
    {
        hours.Forget(from / _hourTicks, to / _hourTicks);
        Habits.Forget(from / _hourTicks, to / _hourTicks);
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        var isSame = state.Values(names);
        state.OfValues<double>(_sums);
        state.OfValues<double>(_counts);
        hours.Walk(state);
        Week.Walk(state);
        Drift.Walk(state, isSame);
        Habits.Walk(state);
    }

    private void Begin(long hour, in Moment moment)
    {
        for (var value = 0; value < names.Length; value++)
        {
            hours[0, value] = (float)(_sums[value] / _counts[value]);
        }

        Array.Clear(_sums);
        Array.Clear(_counts);
        Week.EndHour(moment.Age);

        // Summer time skips one hour.
        if (hour - hours.Present is not (1 or 2))
        {
            Week.Interrupt();
        }

        hours.MoveTo(hour);
        Week.BeginHour();
        Habits.MoveTo(hour);
        Drift.BeginHour(moment);
    }
}
