namespace FlameEdge.Live.Detecting;

/// <summary>The limit for alarms: the score that a day's highest one exceeds as rarely as the settings ask.</summary>
/// <remarks>Windows follow from each other, so that their number says nothing about chance. Days depend on each other much less.</remarks>
/// <seealso href="https://en.wikipedia.org/wiki/Gumbel_distribution">The distribution of highest values; its quantiles give the fit</seealso>
internal sealed class DailyLimit(DetectorSettings settings, UsualMemory memory)
{
    private const int MostDays = 28;

    // No limit lies within a usual range. It also gives a value that never changes a limit.
    private const double LeastScore = 1;

    // How many days the settings' spread counts for beside those that were seen.
    private const int AssumedDays = 4;

    private readonly List<double> _days = [.. memory.Days];
    private readonly TimeSpan _begun = TimeSpan.FromSeconds(memory.Begun);
    private HeldLevel _held = new(settings.RaiseAfter, memory.Held);
    private long _day = memory.Day;
    private double _highest = memory.Highest;

    /// <summary>The limit; null until a day is over.</summary>
    public double? Value { get; private set; } = Of([.. memory.Days], settings);

    /// <summary>True once the first day's highest score has been found from the history.</summary>
    public bool IsSettled { get; private set; } = memory.Days.Length > 0 && !memory.IsProvisional;

    /// <summary>The highest score that has counted so far; null for none.</summary>
    public double? Highest => _days.Select(Math.Exp).Append(_highest).Max() is > 0 and var highest ? highest : null;

    /// <summary>Whether the first day is over and not settled.</summary>
    public bool IsToSettle(TimeSpan age) => !IsSettled && DayOf(age) > 0;

    /// <summary>The time until a day ends at which it may be settled; null if it is.</summary>
    public TimeSpan? UntilSettling(TimeSpan age) => IsSettled ? null : _begun + (settings.Day * (DayOf(age) + 1)) - age;

    /// <summary>Replaces all scores so far by the highest of the first day. Null leaves no limit: too little is known yet.</summary>
    public void Settle(double? highest, TimeSpan age)
    {
        _days.Clear();
        _highest = highest is { } score ? Math.Max(score, LeastScore) : 0;
        _held = new(settings.RaiseAfter);
        _day = DayOf(age);
        IsSettled = highest is not null;
        Value = null;
        Close();
    }

    /// <summary>Counts a score for the day's highest. Only what lasts long enough for an alarm counts, and during an alarm it stops at the limit.</summary>
    public void Count(double score, TimeSpan age, bool isAlarm)
    {
        if (DayOf(age) is var day && day != _day)
        {
            Close();
            _day = day;
        }

        var level = _held.Update(Math.Max(score, LeastScore), age);
        _highest = Math.Max(_highest, isAlarm && Value is { } limit ? Math.Min(level, limit) : level);
    }

    /// <summary>What it has counted, without the modes.</summary>
    public UsualMemory Save() => new()
    {
        Days = [.. _days.Select(value => (float)value)],
        Begun = _begun.TotalSeconds,
        Day = _day,
        Highest = _highest,
        Held = _held.Count == 0 ? null : _held.Save(),
        IsProvisional = !IsSettled,
    };

    // A Gumbel distribution through the middle and the lowest tenth of the days' logarithms. Days with faults are among the highest; they would lift the limit.
    private static double? Of(List<double> days, DetectorSettings settings)
    {
        if (days.Count == 0)
        {
            return null;
        }

        days.Sort();
        var middle = At(days, 0.5);
        var seen = (middle - At(days, 0.1)) / (Quantile(0.5) - Quantile(0.1));
        var spread = ((seen * (days.Count - 1)) + (settings.AssumedSpread * AssumedDays)) / (days.Count - 1 + AssumedDays);
        return Math.Exp(middle + (spread * (Quantile(1 - (settings.FalseAlarmsPerWeek / 7)) - Quantile(0.5))));
    }

    // Of the standard Gumbel distribution.
    private static double Quantile(double part) => -Math.Log(-Math.Log(part));

    // Between two numbers, in proportion.
    private static double At(List<double> sorted, double part)
    {
        var place = part * (sorted.Count - 1);
        var below = (int)place;
        return sorted[below] + ((place - below) * (sorted[Math.Min(below + 1, sorted.Count - 1)] - sorted[below]));
    }

    private long DayOf(TimeSpan age) => (age.Ticks - _begun.Ticks) / settings.Day.Ticks;

    // A day without a score that lasted is no day.
    private void Close()
    {
        if (_highest > 0)
        {
            _days.Add(Math.Log(_highest));
            _days.RemoveRange(0, Math.Max(0, _days.Count - MostDays));
            Value = Of([.. _days], settings);
        }

        _highest = 0;
    }
}
