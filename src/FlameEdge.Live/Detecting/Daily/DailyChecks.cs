namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The checks of one device that learn once a day, from all windows of that day. Not thread-safe.</summary>
/// <remarks>A window allocates nothing. Missing values (NaN) are neither judged nor learned.</remarks>
internal sealed class DailyChecks
{
    // The version of the binary state. Version 1 has no weeks.
    private const int Version = 2;

    // On the first day after a start, the state is also stored after each quarter, because a gateway may lose its power every evening.
    private const int Quarters = 4;
    private readonly DetectorSettings _settings;
    private readonly string _sampling;
    private readonly ValueChoice _means;
    private readonly DayCover _cover;
    private readonly DailyBands _bands;
    private readonly StuckValues _stuck;
    private readonly Relation? _relation;
    private readonly PlantClock _clock;
    private readonly WeeklyChecks _weeks;
    private DateTimeOffset _utc;
    private long _quarter;
    private long _quartersOfRun;

    private DailyChecks(DetectorSettings settings, IReadOnlyList<string> names, string sampling)
    {
        _settings = settings;
        _sampling = sampling;
        _means = ValueChoice.Means(names);
        _cover = new(settings.Day);
        _bands = new(settings, names);
        _stuck = new(settings, _means.Names);
        _clock = new(settings.Zone);
        _weeks = new(settings, _means.Names);
        _relation = _means.Names.Length >= (settings.HasPeers ? 1 : 2) ? new(settings, _means.Names) : null;
    }

    /// <summary>True if the state should be stored.</summary>
    public bool IsSaveDue { get; private set; }

    /// <summary>True if the moving mean of a value is beyond its limit.</summary>
    public bool HasShifted => _bands.OfLimit(BandSignal.Level) > 1;

    /// <summary>Creates the checks, and restores the parts of a stored state that still fit.</summary>
    /// <param name="settings">How often a false alarm may come.</param>
    /// <param name="names">The names of a window's values. Stored values are matched by name.</param>
    /// <param name="sampling">Describes how windows are cut. A state stored with other windows is ignored.</param>
    /// <param name="state">The result of <see cref="Save"/>; null to start without knowledge.</param>
    public static DailyChecks Of(DetectorSettings settings, IReadOnlyList<string> names, string sampling, byte[]? state = null)
    {
        var checks = new DailyChecks(settings, names, sampling);
        try
        {
            if (state is not null)
            {
                checks.Walk(new(state));
            }

            return checks;
        }
        catch (InvalidDataException)
        {
            return new(settings, names, sampling);
        }
    }

    /// <summary>Whether a check can raise an alarm.</summary>
    public bool IsReady(Check check) =>
        check switch
        {
            Check.Stuck => _stuck.IsReady,
            Check.Relation => _relation?.IsReady == true,
            Check.Week => _weeks.Week.IsReady,
            Check.Drift => !double.IsNaN(_weeks.Drift.OfLimit),
            _ => _bands.IsReady(SignalOf(check)),
        };

    /// <summary>A check's score after the last window, as a fraction of its limit; NaN if that is not known.</summary>
    public double OfLimit(Check check) =>
        check switch
        {
            Check.Stuck => _stuck.OfLimit,
            Check.Relation => _relation?.IsReady == true ? _relation.OfLimit : double.NaN,
            Check.Week => _weeks.Week.OfLimit,
            Check.Drift => _weeks.Drift.OfLimit,
            _ => _bands.OfLimit(SignalOf(check)),
        };

    /// <summary>The values of the last window that a check finds unusual, the furthest first.</summary>
    public IEnumerable<Finding> Findings(Check check) =>
        check switch
        {
            Check.Stuck => _stuck.Findings(),
            Check.Relation => _relation?.Findings() ?? [],
            Check.Week => _weeks.Week.Findings(TimeZoneInfo.ConvertTime(_utc, _settings.Zone).DayOfWeek),
            Check.Drift => _weeks.Drift.Findings(),
            _ => _bands.Findings(SignalOf(check), check),
        };

    /// <summary>Judges a window. At the first window of a day, the checks learn from the previous day.</summary>
    /// <param name="peers">The peers' median of each mean; empty without peers.</param>
    public void Take(ReadOnlySpan<float> window, ReadOnlySpan<float> peers, Moment moment)
    {
        moment = moment with { PlantTicks = _clock.TicksAt(moment.Utc) };
        _utc = moment.Utc;
        Advance(moment.Age.Ticks / (_settings.Day.Ticks / Quarters));
        var means = _means.Pick(window);
        _bands.Take(window, moment);
        _stuck.Take(means, moment);
        _weeks.Take(means, moment);
        _relation?.Take(means, peers, moment);
        if (moment.IsLearned)
        {
            _cover.Note(moment.Age);
        }
    }

    /// <inheritdoc cref="WeeklyHabits.Take"/>
    public bool IsHabit(double ofLimit, bool isLearned) => _weeks.Habits.Take(ofLimit, isLearned);

    /// <summary>Handles an alarm that people marked as usual.</summary>
    /// <param name="from">When the alarm's cause began.</param>
    /// <param name="to">When the cause ended.</param>
    /// <param name="on">The checks that are on. <c>relation</c> learns again from the start if it is one of them.</param>
    /// <param name="isByTime">
    /// True for <c>acceptAfter</c>. The change may be a fault that passes, so the checks keep what they know.
    /// </param>
    public void Accept(DateTimeOffset from, DateTimeOffset to, CheckSet on, bool isByTime)
    {
        _bands.Accept(from, to, isByTime);
        _stuck.Accept();
        _weeks.Week.Accept();
        if (on.Has(Check.Drift))
        {
            _weeks.Drift.Accept();
        }

        if (isByTime)
        {
            _relation?.Tolerate(true);
        }
        else if (on.Has(Check.Relation))
        {
            _relation?.Restart();
        }
    }

    /// <inheritdoc cref="DailyBands.Reject"/>
    public void Reject(DateTimeOffset from, DateTimeOffset to, IReadOnlyList<float[]> windows)
    {
        _bands.Reject(from, to, windows);
        _weeks.Reject(_clock.TicksAt(from), _clock.TicksAt(to));
    }

    /// <summary>Forgets how the last hours have differed, because the machine was repaired.</summary>
    public void ForgetHours()
    {
        _relation?.ForgetMisses();
        _weeks.Week.Interrupt();
    }

    /// <summary>Takes back an acceptance by time.</summary>
    public void TakeBack() => _relation?.Tolerate(false);

    /// <summary>Returns the whole state of the checks, for storing on disk.</summary>
    public byte[] Save()
    {
        var state = new StateWalk();
        Walk(state);
        IsSaveDue = false;
        return state.Written;
    }

    /// <summary>Writes the state, or reads it.</summary>
    internal void Walk(StateWalk state)
    {
        var version = state.Count(Version, int.MaxValue);
        if (version is not (1 or Version) || !state.Values([_sampling]))
        {
            return;
        }

        state.Number(ref _quarter);
        _cover.Walk(state);
        _bands.Walk(state);
        _stuck.Walk(state);
        if (version > 1)
        {
            _clock.Walk(state);
            _weeks.Walk(state);
        }

        if (state.Count(_relation is null ? 0 : 1, 1) == 1)
        {
            _relation?.Walk(state, version);
        }
    }

    private static BandSignal SignalOf(Check check) =>
        check switch
        {
            Check.Record => BandSignal.Record,
            Check.Jump => BandSignal.Jump,
            Check.Clock => BandSignal.Clock,
            _ => throw new ArgumentOutOfRangeException(nameof(check)),
        };

    private void Advance(long quarter)
    {
        // After a crash the age may be some minutes behind this state.
        if (quarter == _quarter || quarter == _quarter - 1)
        {
            return;
        }

        var isNewDay = quarter / Quarters > _quarter / Quarters;
        IsSaveDue |= isNewDay || _quartersOfRun++ < Quarters;
        _quarter = quarter;
        if (isNewDay && (_bands.HasDay ? _cover.IsDay : _cover.IsFirstDay))
        {
            _cover.EndDay();
            _bands.EndDay();
            _stuck.EndDay();
            _weeks.EndDay();
            _relation?.EndDay();
        }
    }
}
