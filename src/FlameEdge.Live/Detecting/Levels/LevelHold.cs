using FlameEdge.Live.Detecting.Points;
using static FlameEdge.Live.Detecting.Levels.GrossValue;

namespace FlameEdge.Live.Detecting.Levels;

/// <summary>Keeps the alarm for a gross change on, and hides its value from the checks, so that they do not learn it.</summary>
/// <remarks>The checks go on with the other values. Times are those of <c>raiseAfter</c>. Not thread-safe.</remarks>
internal sealed class LevelHold
{
    /// <summary>The name of the hold in an alarm's reasons.</summary>
    public const string Name = "level";

    private const int YoungDays = 7;

    private readonly DetectorSettings _settings;
    private readonly UsualBehaviour _range;
    private readonly CheckAlarms _alarm;
    private GrossValue[] _values;
    private bool _isShown;
    private bool _hasHeld;
    private double _shownHours;
    private double _hoursSinceGross = double.PositiveInfinity;

    /// <param name="range">Has the modes.</param>
    /// <param name="homes">The stored ranges, or unknown ones.</param>
    /// <param name="memory">The stored state of the hold; null for none.</param>
    public LevelHold(DetectorSettings settings, UsualBehaviour range, HomeRanges homes, HoldMemory? memory, TimeSpan now)
    {
        _settings = settings;
        _range = range;
        _alarm = new(settings.WithAllChecks(), IsChosen ? memory?.Alarm ?? [] : [], now);
        Homes = homes;
        _values = [.. homes.Lows.Select((_, place) => (IsChosen ? memory?.Values.GetValueOrDefault(place) : null) ?? default)];
        _shownHours = memory?.ShownHours ?? 0;
        NoteGross(default);
    }

    /// <summary>What gross changes are measured from.</summary>
    public HomeRanges Homes { get; private set; }

    /// <inheritdoc cref="HomeRanges.Kinds"/>
    public ValueKind[] Kinds
    {
        init => Homes = Homes with { Kinds = value };
    }

    /// <summary>The timers of the held alarm.</summary>
    public HeldState Alarm => _alarm[Check.Range];

    /// <summary>True if a value is gross in the last window that had it.</summary>
    public bool IsGross => _hoursSinceGross == 0;

    /// <summary>The places of the values that are held.</summary>
    public IEnumerable<int> Held => Enumerable.Range(0, _values.Length).Where(value => _values[value].IsHeld);

    // True while the checks do not see a value.
    private bool IsHiding => _isShown && Alarm.IsOn;

    // Without these two checks, no level raises an alarm by its size.
    private bool IsChosen => _settings.Checks.Has(Check.Range) || _settings.Checks.Has(Check.Record);

    /// <param name="isJudged">False while no present window is known.</param>
    public Assessment Assess(bool isJudged) =>
        _alarm.Assess() with
        {
            Reasons =
                (isJudged && IsGross ? ReasonCodes.Gross : default)
                | (_hoursSinceGross < 1 ? ReasonCodes.RecentlyGross : default)
                | (_hasHeld ? ReasonCodes.OftenGross : default)
                | (IsHiding ? ReasonCodes.HeldLevel : default),
        };

    /// <summary>Judges a window.</summary>
    /// <param name="passed">The time that it covers.</param>
    public void Take(ReadOnlySpan<float> window, TimeSpan passed)
    {
        var hours = passed / _settings.Hour;
        for (var value = 0; IsChosen && value < Math.Min(window.Length, _values.Length); value++)
        {
            if (Homes.WidthsOutside(value, window[value], []) is not double.NaN and var fromHome)
            {
                var one = _values[value].After(fromHome, Homes.WidthsOutside(value, window[value], _range.Modes), hours, Alarm.IsOn);
                _values[value] = one;
                if (one is { AwayHours: > 0, AllowedHours: not null })
                {
                    // The modes learn this stay, because it raises no alarm.
                    Homes.Moved.Add(value);
                }
            }
        }

        NoteGross(hours);
    }

    /// <summary>Advances the timers.</summary>
    /// <param name="isJudged">False while no present window is known.</param>
    /// <param name="hasAlarm">True if the checks have an alarm, or it rests.</param>
    /// <param name="step">The usual time between windows.</param>
    public void Tick(bool isJudged, bool hasAlarm, TimeSpan step, TimeSpan now)
    {
        if (_alarm.IsSuspended && isJudged)
        {
            _alarm.Resume(_ => _isShown, now);
        }

        // The checks may have followed a slow climb. A value that swings around the border must not raise an alarm each time.
        _alarm.Update(Check.Range, isJudged && _isShown && (hasAlarm || Alarm.IsOn || _shownHours >= HoldHours), step, now);
    }

    /// <summary>Ends the alarm for a pause, or suspends it for a silence.</summary>
    public void Drop(bool isPause, TimeSpan now)
    {
        _alarm.Suspend(now);
        if (isPause)
        {
            _alarm.Clear();
        }
    }

    /// <summary>Lets go of the values that an answer has made usual. Call it after the modes have learned the answer.</summary>
    /// <param name="answered">The windows of the answer.</param>
    /// <param name="length">The length of its period.</param>
    /// <param name="window">The last window.</param>
    public void Answer(IReadOnlyList<float[]> answered, TimeSpan length, float[] window)
    {
        for (var value = 0; value < _values.Length; value++)
        {
            ref var one = ref _values[value];
            if (answered.Any(shown => value < shown.Length && Homes.WidthsOutside(value, shown[value], []) > GrossWidths))
            {
                var isThisStay = one.AwayHours > 0 && value < window.Length && !IsFarFromAnswers(value, window[value]);
                one = isThisStay
                    ? new()
                    {
                        AwayHours = one.AwayHours,
                        AllowedHours = one.AllowedHours,
                        IsAnswered = true,
                    }
                    : one.Allowing(length / _settings.Hour);
            }
        }

        _hoursSinceGross = double.PositiveInfinity;
        NoteGross(default);
        if (!_isShown)
        {
            _alarm.Clear();
        }
    }

    /// <summary>The last window as the checks may see it.</summary>
    public float[] Hide(float[] window) => IsHiding ? Without(window, value => _values[value] is { IsGross: true, IsHeld: true }) : window;

    /// <summary>An earlier window without its gross values.</summary>
    /// <param name="onlyHeld">True to keep the values that are not held, such as spikes.</param>
    public float[] WithoutGross(float[] window, bool onlyHeld) =>
        Without(window, value => (!onlyHeld || _values[value].IsHeld) && IsGrossIn(window, value));

    /// <summary>True if a value that the checks see is gross in a third of these windows.</summary>
    public bool IsOftenGross(IReadOnlyList<float[]> windows) =>
        Enumerable
            .Range(0, _values.Length)
            .Any(value => !(IsHiding && _values[value].IsHeld) && IsOften(windows, window => IsGrossIn(window, value)));

    /// <summary>Lets the ranges follow the modes of a fit, once the limit of <c>range</c> is settled.</summary>
    /// <param name="age">How long the device has been watched.</param>
    public void Follow(ReadOnlySpan<float> window, TimeSpan age)
    {
        if (_range.Days.IsSettled)
        {
            Homes.Follow(
                _range.Modes.ToArray(),
                window,
                value => _values[value] is { IsAnswered: true } or { AllowedHours: not null },
                age < _settings.Day * YoungDays
            );
        }
    }

    /// <summary>Notes the values that an acceptance has moved out of their range.</summary>
    public void NoteAccepted(IReadOnlyList<float[]> windows) =>
        Homes.Moved.UnionWith(
            Enumerable
                .Range(0, _values.Length)
                .Where(value => IsOften(windows, window => value < window.Length && Homes.WidthsOutside(value, window[value], []) > 0))
        );

    /// <summary>The hidden value that is furthest from its range, with that range; null for none.</summary>
    public (UsualRange Range, double Widths)? Furthest(float[] window) => IsHiding ? FurthestHidden(window) : null;

    /// <inheritdoc cref="UsualBehaviour.Change"/>
    public void Change(int kept, int valueCount)
    {
        Homes = Homes.With(kept, valueCount);
        Array.Resize(ref _values, kept);
        Array.Resize(ref _values, valueCount);
        NoteGross(default);
    }

    /// <summary>The state to store for a restart; null if there is none.</summary>
    public HoldMemory? Save(TimeSpan now)
    {
        var values = _values.Index().Where(static one => one.Item != default).ToDictionary();
        var alarm = _alarm.Save(now);
        return values.Count + alarm.Length == 0 ? null : new(values, alarm, Math.Round(_shownHours, 3));
    }

    private static bool IsOften(IReadOnlyList<float[]> windows, Func<float[], bool> isSo) => 3 * windows.Count(isSo) > windows.Count;

    private (UsualRange Range, double Widths) FurthestHidden(float[] window)
    {
        var value = Held.Where(place => _values[place].IsGross).MaxBy(place => WidthsOf(place, NumberOf(place)));
        var range = new UsualRange(value, NumberOf(value), Homes.Lows[value], Homes.Highs[value], null);
        return (range, double.MaxNumber(WidthsOf(value, range.Is), BackWidths));

        float NumberOf(int place) => place < window.Length ? window[place] : float.NaN;
    }

    private double WidthsOf(int value, double number) =>
        Homes.WidthsOutside(value, number, _values[value].HasOverstayed() ? [] : _range.Modes);

    private bool IsFarFromAnswers(int value, float number) => Homes.WidthsOutside(value, number, _range.Modes) > GrossWidths;

    private bool IsGrossIn(float[] window, int value) => IsChosen && value < window.Length && WidthsOf(value, window[value]) > GrossWidths;

    private float[] Without(float[] window, Func<int, bool> isHidden) =>
        [.. window.Select((number, value) => value < _values.Length && isHidden(value) ? float.NaN : number)];

    private void NoteGross(double hours)
    {
        var isGross = false;
        _isShown = false;
        _hasHeld = false;
        foreach (ref readonly var one in _values.AsSpan())
        {
            isGross |= one.IsGross;
            _hasHeld |= one.IsHeld;
            _isShown |= one.IsGross && one.IsHeld;
        }

        _shownHours = _isShown ? _shownHours + hours : 0;
        _hoursSinceGross = isGross ? 0 : _hoursSinceGross + Math.Max(hours, double.Epsilon);
    }
}
