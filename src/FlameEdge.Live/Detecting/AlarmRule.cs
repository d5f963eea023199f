using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;

namespace FlameEdge.Live.Detecting;

/// <summary>The one rule that turns the checks of a device on and off by their scores. Not thread-safe.</summary>
/// <param name="range">The check <c>range</c>.</param>
/// <param name="alarms">Which checks are on.</param>
/// <param name="pace">The time between windows.</param>
internal sealed class AlarmRule(DetectorSettings settings, UsualBehaviour range, CheckAlarms alarms, WindowPace pace)
{
    // On a slow device one window decides, so a check stays on until its score falls to this fraction of its limit.
    private const double SlowEnd = 0.8;

    // If `range` went off only at a lower fraction, the slow change of the seasons would keep it on for weeks.
    private const double LowestEnd = 0.5;

    // A sensor that sends once per raiseAfter counts as slow, even if its messages come a little early.
    private const double SlowPart = 0.95;

    // After this many windows far from all modes, a machine is not just changing from one mode to another.
    private const int WindowsBetweenModes = 12;

    private static readonly Check[] s_all = Enum.GetValues<Check>();

    // The checks that do not know the week.
    private static readonly Check[] s_brief = [Check.Stuck, Check.Relation, Check.Record, Check.Jump, Check.Clock, Check.Far, Check.Range];

    // The checks that a level that moves by itself sets off.
    private static readonly Check[] s_small = [Check.Record, Check.Jump, Check.Clock, Check.Range];

    private readonly double[] _ofLimit = Row.Unknown<double>(CheckSet.Count);
    private readonly TimeSpan _slowFrom = settings.RaiseAfter * SlowPart;
    private int _windowsAbove;
    private bool _isResting;
    private bool _isTakenBack;

    /// <summary>Owns the checks that learn once a day; null if none is chosen.</summary>
    public LevelKeeper? Levels { get; set; }

    /// <summary>The highest score of the last window as a fraction of its limit; null while that is not known.</summary>
    public double? OfLimit =>
        HighestOf(s_all, above: double.NegativeInfinity) is > double.NegativeInfinity and var highest ? highest : null;

    /// <summary>True while a check is on or may be about to go on.</summary>
    public bool IsInDoubt => alarms.IsInDoubt || (range.HasModes && _windowsAbove > 0) || HasShifted;

    /// <summary>True if no check is on, and the last window is within the limit of <c>range</c>.</summary>
    public bool IsCalm => _windowsAbove == 0 && !alarms.IsInDoubt;

    /// <summary>True if the last window is beyond the limit of <c>range</c>, even if that raises no alarm yet.</summary>
    public bool IsBeyondRange => _ofLimit[(int)Check.Range] > 1;

    /// <summary>True if the device's windows are so far apart that one window is enough for an alarm.</summary>
    public bool IsSlow => pace.Step > TimeSpan.Zero && pace.Step >= _slowFrom;

    private DailyChecks? Daily => Levels?.Checks;

    // One spike shifts the moving mean too. So on a spiky device the windows themselves must stay beyond the limit.
    private bool HasLastingShift => HasShifted && (Daily?.IsSpiky != true || _windowsAbove > UsualSpikes.LongestSpike);

    private bool HasShifted => IsSlow && Daily?.Bands.OfLimit(BandSignal.Level) > 1;

    /// <summary>Whether a check is chosen and has a limit.</summary>
    public bool IsReady(Check check) =>
        settings.Checks.Has(check) && (check == Check.Range ? range.Limit is not null : Daily?.IsReady(check) == true);

    /// <summary>Takes the scores of a window that the checks have judged.</summary>
    /// <param name="ofRange">The score of <c>range</c>, as a fraction of its limit.</param>
    public void Take(double? ofRange, in Moment moment)
    {
        for (var check = Check.Stuck; check < Check.Range; check++)
        {
            _ofLimit[(int)check] = Daily?.OfLimit(check) ?? double.NaN;
        }

        _ofLimit[(int)Check.Range] = ofRange ?? double.NaN;
        _windowsAbove = ofRange > 1 ? Math.Min(_windowsAbove + 1, WindowsBetweenModes) : 0;
        _isResting = moment.Has(WindowFacts.Resting);
        _isTakenBack &= ofRange > 1;
        if (settings.Checks.Has(Check.Week) && !moment.Has(WindowFacts.Wandering))
        {
            ExcuseHabit(moment);
        }

        if (moment.Has(WindowFacts.Wandering) && !moment.Has(WindowFacts.KnownFault))
        {
            HoldBackSmall(moment.Age);
        }
    }

    /// <summary>Lets <c>range</c> alone find a level that people have rejected. The other checks may have forgotten the old one.</summary>
    public void TakeBack() => _isTakenBack = true;

    /// <summary>Discards the last window's scores. If a window is given, <c>range</c> judges it again.</summary>
    public void Review(ReadOnlySpan<float> window)
    {
        Array.Fill(_ofLimit, double.NaN);
        _ofLimit[(int)Check.Range] = range.Judge(window)?.OfLimit ?? double.NaN;
        _windowsAbove = 0;
    }

    /// <summary>Turns the checks on or off by the last window. <c>range</c> comes last, because it depends on the others.</summary>
    public void Tick(TimeSpan now)
    {
        for (var check = Check.Stuck; check <= Check.Range; check++)
        {
            var isAbove = _ofLimit[(int)check] > (alarms.On.Has(check) ? EndOf(check) : BeginningOf(check));
            alarms.Update(check, isAbove && Counts(check), pace.Step, now);
        }
    }

    /// <summary>True if a check has judged the last window.</summary>
    public bool HasJudged(Check check) => !double.IsNaN(_ofLimit[(int)check]);

    /// <summary>True if the last window's score keeps an active check on.</summary>
    public bool Keeps(Check check) => settings.Checks.Has(check) && _ofLimit[(int)check] > EndOf(check);

    // A habit begins no alarm, and ends none. On a device that wanders, chance makes too many habits.
    private void ExcuseHabit(in Moment moment)
    {
        var highest = HighestOf(s_brief, above: SlowEnd);
        if (highest > SlowEnd && Daily?.IsHabit(highest, moment) == true && !alarms.IsOn)
        {
            foreach (var check in s_brief)
            {
                _ofLimit[(int)check] = Math.Min(_ofLimit[(int)check], LowestEnd);
            }
        }
    }

    private void HoldBackSmall(TimeSpan age)
    {
        if (Daily?.Largeness > (alarms.IsOn ? SlowEnd : 1))
        {
            return;
        }

        foreach (var check in s_small)
        {
            if (_ofLimit[(int)check] > 1 && check != Check.Range)
            {
                Levels?.Wandering.NoteHeld(age);
            }

            _ofLimit[(int)check] = Math.Min(_ofLimit[(int)check], LowestEnd);
        }
    }

    private double HighestOf(Check[] checks, double above)
    {
        var highest = above;
        foreach (var check in checks)
        {
            highest = _ofLimit[(int)check] > highest && Counts(check) ? _ofLimit[(int)check] : highest;
        }

        return highest;
    }

    private bool Counts(Check check) => settings.Checks.Has(check) && (check != Check.Range || DoesRangeCount());

    // A shifted level confirms `range`. Otherwise chance would decide whether a lasting fault at its limit is found.
    private double BeginningOf(Check check) => check == Check.Range && HasLastingShift ? SlowEnd : 1;

    // The modes learn nothing during an alarm. So `range` can wait for an ordinary score, and a fault near its limit stays one alarm.
    private double EndOf(Check check) =>
        !IsSlow ? 1
        : check == Check.Range && range.Limit is { } limit ? Math.Clamp(range.Days.Ordinary / limit, LowestEnd, SlowEnd)
        : SlowEnd;

    // Single windows of a slow device exceed the limit of `range` far too often. So `range` keeps an alarm on, but raises one only for a
    // lasting cause.
    private bool DoesRangeCount()
    {
        var isBetweenModes = range.HasModes && _windowsAbove >= WindowsBetweenModes;

        // A fault that returns after a rest has lasted. The other checks may have learned it, and cannot confirm it then.
        var hasReturned = _isResting && _ofLimit[(int)Check.Range] > UsualBehaviour.GrossLimits;
        if (!IsSlow || Daily is null || alarms.IsOn || HasLastingShift || isBetweenModes || hasReturned || _isTakenBack)
        {
            return true;
        }

        var isAlone = true;
        for (var check = Check.Stuck; check < Check.Range; check++)
        {
            if (_ofLimit[(int)check] > 1 && settings.Checks.Has(check))
            {
                return true;
            }

            isAlone = isAlone && !IsReady(check);
        }

        return isAlone;
    }
}
