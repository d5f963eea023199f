using FlameEdge.Live.Detecting.Daily;

namespace FlameEdge.Live.Detecting.Levels;

/// <summary>Decides whether the level of a device moves by itself, as it does outdoors. Times are the device's age, in ticks.</summary>
internal sealed class Wandering(DetectorSettings settings)
{
    // A season lasts about this long.
    private const int Days = 120;

    // Fewer alarms say little about their rate.
    private const int FewestAlarms = 4;

    // The highest rate that can be asked for gives 86 alarms in a season.
    private const int MaxAlarms = 96;

    // When alarms began, the oldest first, and when time accepted its last two levels.
    private readonly List<long> _alarms = [];
    private long _acceptedAt = long.MinValue;
    private long _acceptedBefore = long.MinValue;

    /// <summary>True if, within a season, time has accepted a level and more alarms have come than were asked for.</summary>
    public bool IsOn(TimeSpan age)
    {
        var from = (age - (settings.Day * Days)).Ticks;
        var asked = (int)Math.Max(FewestAlarms, settings.FalseAlarmsPerWeek * Math.Min(age / settings.Day, Days) / LimitRule.DaysOfWeek);
        return _acceptedAt > from && _alarms.Count > asked && _alarms[^(asked + 1)] > from;
    }

    /// <summary>Counts an alarm.</summary>
    public void NoteAlarm(TimeSpan age) => _alarms.Keep(age.Ticks, MaxAlarms);

    /// <summary>Counts an alarm that was held back, at most one a day. Otherwise holding back would end itself.</summary>
    public void NoteHeld(TimeSpan age)
    {
        if (_alarms.Count == 0 || age.Ticks - _alarms[^1] > settings.Day.Ticks)
        {
            NoteAlarm(age);
        }
    }

    /// <summary>Counts a level that time has accepted.</summary>
    public void Accept(TimeSpan age) => (_acceptedBefore, _acceptedAt) = (_acceptedAt, age.Ticks);

    /// <summary>Takes back the last level, because people call it a fault. Its alarms were not false then.</summary>
    public void TakeBack()
    {
        (_acceptedAt, _acceptedBefore) = (_acceptedBefore, long.MinValue);
        _alarms.Clear();
    }

    /// <inheritdoc cref="DailyChecks.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _acceptedAt);
        state.Number(ref _acceptedBefore);
        state.List(_alarms);
    }
}
