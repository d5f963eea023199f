using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Parameters;

namespace FlameEdge.Live.Detecting;

/// <summary>The limit of <see cref="Check.Range"/>, from the highest score of each day.</summary>
internal sealed class DailyLimit(DetectorSettings settings, UsualMemory memory)
{
    // The limit never lies inside the usual range. This also gives a limit to a value that never changes.
    private const double LeastScore = 1;

    private readonly List<double> _days = [.. memory.Days];
    private readonly TimeSpan _begun = TimeSpan.FromSeconds(memory.Begun);
    private HeldLevel _held = new(settings.RaiseAfter, memory.Held);
    private long _day = memory.Day;
    private double _highest = memory.Highest;

    /// <summary>The limit; null until a day is over.</summary>
    public double? Value { get; private set; } = Of([.. memory.Days], settings);

    /// <summary>The median of the days' highest scores.</summary>
    public double Ordinary { get; private set; } = OrdinaryOf([.. memory.Days]);

    /// <summary>True once the first day's highest score has been found from the history.</summary>
    public bool IsSettled { get; private set; } = memory.Days.Length > 0 && !memory.IsProvisional;

    /// <summary>The highest score that has counted so far; null for none.</summary>
    public double? Highest => _days.Select(Math.Exp).Append(_highest).Max() is > 0 and var highest ? highest : null;

    /// <summary>True if the first day is over, but its highest score has not been found from the history yet.</summary>
    public bool IsToSettle(TimeSpan age) => !IsSettled && DayOf(age) > 0;

    /// <summary>The time until the next end of a day, when the limit may be settled; null if it is settled.</summary>
    public TimeSpan? UntilSettling(TimeSpan age) => IsSettled ? null : _begun + (settings.Day * (DayOf(age) + 1)) - age;

    /// <summary>The age at which a device has enough windows for a first limit, given the time between its windows.</summary>
    public TimeSpan ExpectedAt(TimeSpan step) =>
        _begun + TimeSpan.FromTicks(Math.Max(settings.Day.Ticks, step.Ticks * (HistorySpan.FewestRows - 1)));

    /// <summary>
    /// Replaces all scores so far by the highest score of the first day. Null removes the limit, because too little is known yet.
    /// </summary>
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

    /// <summary>Counts a score for the day's highest, if it lasts long enough for an alarm.</summary>
    /// <param name="age">The total time for which the device has been watched, on a monotonic clock.</param>
    /// <param name="isAlarm">True while the check is on. The score then stops at the limit.</param>
    /// <param name="keepsLimit">True if a day that ends now does not count, because a higher limit could end the alarm.</param>
    public void Count(double score, TimeSpan age, bool isAlarm, bool keepsLimit = false)
    {
        if (DayOf(age) is var day && day != _day)
        {
            if (keepsLimit && IsSettled)
            {
                _highest = 0;
            }

            Close();
            _day = day;
        }

        var level = _held.Update(Math.Max(score, LeastScore), age);
        _highest = Math.Max(_highest, isAlarm && Value is { } limit ? Math.Min(level, limit) : level);
    }

    /// <summary>The state to store, without the modes.</summary>
    public UsualMemory Save() =>
        new()
        {
            Days = [.. _days.Select(value => (float)value)],
            Begun = _begun.TotalSeconds,
            Day = _day,
            Highest = _highest,
            Held = _held.Count == 0 ? null : _held.Save(),
            IsProvisional = !IsSettled,
        };

    private static double? Of(List<double> days, DetectorSettings settings) =>
        days.Count == 0 ? null : LimitRule.Range.Of(days, days.Count, settings.FalseAlarmsPerWeek);

    private static double OrdinaryOf(List<double> days) =>
        days.Count == 0 ? LeastScore : Math.Exp(Quantiles.At<double>([.. days.Order()], 0.5));

    private long DayOf(TimeSpan age) => (age.Ticks - _begun.Ticks) / settings.Day.Ticks;

    // A day in which no score lasted long enough does not count.
    private void Close()
    {
        if (_highest > 0)
        {
            _days.Keep(Math.Log(_highest), LimitRule.MaxDays);
            Value = Of(_days, settings);
            Ordinary = OrdinaryOf(_days);
        }

        _highest = 0;
    }
}
