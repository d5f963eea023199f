using FlameEdge.Live.Detecting.Daily;

namespace FlameEdge.Live.Detecting.Levels;

/// <summary>Owns the daily checks of a device, and keeps an accepted level from hiding later faults. Not thread-safe.</summary>
/// <remarks>
/// If a value stays at its new level, the checks are copied and learn it anew, with its own widths. If the old level comes back, so does
/// the copy. After three days at the old level, a level that time has accepted lapses.
/// </remarks>
/// <param name="names">The names of a window's values.</param>
/// <param name="sampling">Describes how windows are cut.</param>
internal sealed class LevelKeeper(DetectorSettings settings, string[] names, string sampling)
{
    // The start of the stored state. The state of older agents has only the checks, and starts with their version.
    private const int Mark = 0x4C564C31;
    private const int DaysToLapse = 3;

    // An alarm of 24 hours has windows of a little less.
    private const double SteadyDays = 0.9;

    // Two stretches belong to the week of a plant if they begin and end within this many hours of the same time.
    private const int HoursOfHabit = 2;

    private NewLevel? _level;
    private NewLevel? _earlier;
    private byte[] _copy = [];
    private bool _isByTime;

    // The old level is remembered for as long as it was known, from three days to four weeks. After that its return is a change.
    private TimeSpan _remembered;
    private TimeSpan _away;
    private bool _isChanged;
    private (DateTimeOffset From, DateTimeOffset To)? _lapsed;

    /// <summary>The present checks.</summary>
    public DailyChecks Checks { get; private set; } = DailyChecks.Of(settings, names, sampling);

    /// <summary>Whether the device's level moves by itself.</summary>
    public Wandering Wandering { get; } = new(settings);

    /// <summary>Hides the spikes that the device has always had.</summary>
    public UsualSpikes Spikes { get; } = new(names.Length, settings);

    /// <summary>True if the state should be stored.</summary>
    public bool IsSaveDue => _isChanged || Checks.IsSaveDue;

    private bool HasMoved => _copy.Length > 0;

    /// <summary>Creates the checks, and restores the parts of a stored state that still fit.</summary>
    /// <param name="state">The result of <see cref="Save"/>; null to start without knowledge.</param>
    public static LevelKeeper Of(DetectorSettings settings, string[] names, string sampling, byte[]? state)
    {
        var keeper = new LevelKeeper(settings, names, sampling);
        try
        {
            if (state is { Length: >= sizeof(int) } && BitConverter.ToInt32(state) == Mark)
            {
                keeper.Walk(new(state), ref state);
            }
        }
        catch (InvalidDataException)
        {
            return new(settings, names, sampling) { Checks = { IsDamaged = true } };
        }

        keeper.Checks = DailyChecks.Of(settings, names, sampling, state);
        return keeper;
    }

    /// <summary>Follows the accepted level, and lets the checks judge a window.</summary>
    public void Take(ReadOnlySpan<float> window, ReadOnlySpan<float> peers, in Moment moment)
    {
        if (_level is { } level && level.Take(window, moment.Utc, settings.Day) is { } isThere)
        {
            _away = isThere ? default : _away + moment.Passed;
            Follow(level, isThere, moment.Utc);
        }

        Checks.Take(window, peers, moment);
    }

    /// <summary>Accepts an alarm as usual.</summary>
    /// <param name="age">How long the device has been watched.</param>
    public void Accept(AcceptedChange change, TimeSpan age)
    {
        var level = change.On.Bits == 0 ? null : NewLevel.Of(Checks.Bands, names, change);
        var isKnown = level is not null && !HasMoved && _level?.IsLike(level) == true;

        // A device may have been watched on a holiday first. Its old level counts only after some days.
        var known = age - (change.To - change.From);
        var isFirst = known < settings.Day * DaysToLapse;
        Checks.Accept(change);
        _isChanged = true;
        if (change.IsByTime)
        {
            Wandering.Accept(age);
        }

        if (level is not null && !(isKnown && change.IsByTime))
        {
            End();
            _level = level;
            _isByTime = change.IsByTime && !isFirst;
            _remembered = settings.Day * Math.Clamp(known / settings.Day, DaysToLapse, LimitRule.MaxDays);
            _away = default;
        }
    }

    /// <summary>Lets the checks learn these values anew, because people have called a level usual that the checks have not seen.</summary>
    public void Forget(IReadOnlyCollection<string> values)
    {
        Checks = Without(values);
        End();
    }

    /// <summary>Takes back the last acceptance, because people call its level a fault.</summary>
    public void TakeBack()
    {
        if (_level is { } level && _isByTime)
        {
            Return(level);
        }

        Checks.TakeBack();
        Wandering.TakeBack();
        End();
    }

    /// <summary>Returns the period of a level that has lapsed, once, so that the caller removes it from the history.</summary>
    public (DateTimeOffset From, DateTimeOffset To)? TakeLapsed()
    {
        var lapsed = _lapsed;
        _lapsed = null;
        return lapsed;
    }

    /// <summary>Returns the whole state, for storing on disk.</summary>
    public byte[] Save()
    {
        var state = new StateWalk();
        var checks = Checks.Save();
        Walk(state, ref checks);
        _isChanged = false;
        return state.Written;
    }

    private void Follow(NewLevel level, bool isThere, DateTimeOffset utc)
    {
        if (_away >= settings.Day * DaysToLapse)
        {
            Lapse(level);
        }
        else if (HasMoved && !level.IsSteadyFor(default))
        {
            Return(level);
        }
        else if (isThere && utc - level.From > _remembered)
        {
            End();
        }
        else if (!HasMoved && level.IsSteadyFor(settings.Day * SteadyDays) && !BeginsWeeksLater(level))
        {
            _copy = Checks.Save();
            Checks = Without(level.Moved);
            _isChanged = true;
        }
    }

    private DailyChecks Without(IReadOnlyCollection<string> values) =>
        DailyChecks.Of(settings, names, sampling, values.Count < names.Length ? Checks.Save() : null, values);

    private void Lapse(NewLevel level)
    {
        var isWeekly = BeginsWeeksLater(level) && IsWeeksApart(level.To, _earlier?.To);
        if (_isByTime && !level.IsBroken && !isWeekly)
        {
            Return(level);
            _lapsed = (level.From, level.To);
        }

        _earlier = level;
        End();
    }

    private void Return(NewLevel level)
    {
        if (HasMoved)
        {
            Checks = DailyChecks.Of(settings, names, sampling, _copy);
            Checks.ForgetHours();
        }

        if (_isByTime)
        {
            Checks.Drop(level.From, level.To);
        }

        _copy = [];
        _isChanged = true;
    }

    private void End()
    {
        _level = null;
        _copy = [];
        _isChanged = true;
    }

    private bool BeginsWeeksLater(NewLevel level) => _earlier?.IsLike(level) == true && IsWeeksApart(level.From, _earlier.From);

    private bool IsWeeksApart(DateTimeOffset time, DateTimeOffset? earlier) =>
        (time - earlier) / (settings.Day * LimitRule.DaysOfWeek) is > 0.5 and var weeks
        && settings.Day * LimitRule.DaysOfWeek * Math.Abs(weeks - Math.Round(weeks)) <= settings.Hour * HoursOfHabit;

    private void Walk(StateWalk state, ref byte[] checks)
    {
        state.Count(Mark, Mark);
        state.Bytes(ref checks);
        Wandering.Walk(state);
        var isSame = state.Values(names);
        Spikes.Walk(state);
        if (isSame)
        {
            state.Bytes(ref _copy);
            state.Number(ref _isByTime);
            state.Time(ref _remembered);
            state.Time(ref _away);
            _level = Walk(state, _level);
            _earlier = Walk(state, _earlier);
        }
    }

    private NewLevel? Walk(StateWalk state, NewLevel? level)
    {
        level = state.Count(level is null ? 0 : 1, 1) == 1 ? level ?? new() : null;
        level?.Walk(state, names);
        return level;
    }
}
