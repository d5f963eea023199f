using FlameEdge.Live.Detecting.Levels;

namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The checks of one device that learn once a day, from all windows of that day. Not thread-safe.</summary>
/// <remarks>A window allocates nothing. Missing values (NaN) are neither judged nor learned.</remarks>
internal sealed class DailyChecks(DetectorSettings settings, ValueChoice values, ValueChoice meanValues, string sampling)
{
    /// <summary>The first version of the binary state that has the weeks.</summary>
    public const int WithWeeks = 2;

    /// <summary>The first version that has <see cref="Check.Far"/>, withheld extremes and held drifts.</summary>
    public const int WithFar = 3;

    /// <summary>The first version that keeps gross values and habits by field. It is the present one.</summary>
    public const int WithFields = 4;

    // A window is large if a miss has this many deviations, or a value is this many halves of its band from the middle.
    private const double LargeMiss = 6;
    private const double LargeRecord = 3;

    // A held drift has at least this score.
    private const double OfDrift = 1.25;

    // On the first day after a start, the state is also stored after each quarter, because a gateway may lose its power every evening.
    private const int Quarters = 4;
    private readonly DayCover _cover = new(settings.Day);
    private readonly StuckValues _stuck = new(settings, meanValues.Names);
    private readonly Relation? _relation = meanValues.Count > 0 ? new(settings, meanValues.Names, settings.HasPeers ? 2 : 1) : null;
    private readonly PlantClock _clock = new(settings.Zone);
    private readonly WeeklyChecks _weeks = new(settings, meanValues.Names, new(meanValues.Count));
    private DateTimeOffset _utc;
    private long _quarter;
    private long _quartersOfRun;
    private bool _isSeasonal;

    /// <summary>True if the state should be stored.</summary>
    public bool IsSaveDue { get; private set; }

    /// <summary>The checks <c>record</c>, <c>jump</c> and <c>clock</c>.</summary>
    public DailyBands Bands { get; } = new(settings, values);

    /// <summary>True if the stored state could not be read, so that the checks have started without it.</summary>
    public bool IsDamaged { get; set; }

    /// <inheritdoc cref="FarMisses.IsSpiky"/>
    public bool IsSpiky => _relation?.Far.IsSpiky == true;

    /// <summary>True if the last window is gross, and the device is past its first week.</summary>
    public bool IsGross => Bands.KnowsWeek && (Bands.GrossFields != 0 || OfLimit(Check.Far) > 1);

    /// <summary>How large the last window's deviation is, whatever the limits are. Above 1 it is large.</summary>
    public double Largeness => double.MaxNumber((_relation?.Far.Largest ?? 0) / LargeMiss, Bands.RecordScore / LargeRecord);

    /// <summary>A drift that has ended at a new level during the present alarm; null for none.</summary>
    public Finding? Settled =>
        _weeks.Drift.Held.HasSettled ? _weeks.Drift.Findings().FirstOrDefault()
        : _relation?.Drift.Held.HasSettled == true ? _relation.DriftFindings().FirstOrDefault()
        : null;

    private bool IsDrifting => _weeks.Drift.Held.IsOn || _relation?.Drift.Held.IsOn == true;

    private bool KnowsDrifts => !double.IsNaN(_weeks.Drift.OfLimit) || _relation?.Drift.IsReady == true;

    /// <summary>Creates the checks, and restores the parts of a stored state that still fit.</summary>
    /// <param name="settings">How often a false alarm may come.</param>
    /// <param name="names">The names of a window's values. Stored values are matched by name.</param>
    /// <param name="sampling">Describes how windows are cut. A state stored with other windows is ignored.</param>
    /// <param name="state">The result of <see cref="Save"/>; null to start without knowledge.</param>
    /// <param name="forgotten">Values that start without knowledge, although they are stored.</param>
    public static DailyChecks Of(
        DetectorSettings settings,
        IReadOnlyList<string> names,
        string sampling,
        byte[]? state = null,
        IReadOnlyCollection<string>? forgotten = null
    )
    {
        var checks = new DailyChecks(settings, ValueChoice.ForBands(names), ValueChoice.Means(names), sampling);
        try
        {
            if (state is not null)
            {
                checks.Walk(new(state, forgotten));
            }

            return checks;
        }
        catch (InvalidDataException)
        {
            return new(settings, ValueChoice.ForBands(names), ValueChoice.Means(names), sampling) { IsDamaged = true };
        }
    }

    /// <summary>Whether a check can raise an alarm.</summary>
    public bool IsReady(Check check) =>
        check switch
        {
            Check.Stuck => _stuck.IsReady,
            Check.Relation => _relation?.IsReady == true,
            Check.Week => _weeks.Week.IsReady,
            Check.Far => _relation?.Far.IsReady == true,
            Check.Drift => KnowsDrifts,
            _ => Bands.IsReady(DailyBands.SignalOf(check)),
        };

    /// <summary>A check's score after the last window, as a fraction of its limit; NaN if that is not known.</summary>
    public double OfLimit(Check check) =>
        check switch
        {
            Check.Stuck => _stuck.OfLimit,
            Check.Relation => _relation?.IsReady == true ? _relation.OfLimit : double.NaN,
            Check.Week => _weeks.Week.OfLimit,
            Check.Clock when _weeks.Week.IsAsOtherWeeks => Math.Min(Bands.OfLimit(BandSignal.Clock), 0.5),
            Check.Far => _relation?.Far.OfLimit ?? double.NaN,
            Check.Drift => IsDrifting ? OfDrift
            : KnowsDrifts ? Math.Min(double.MaxNumber(_weeks.Drift.OfLimit, 0), 0.5)
            : double.NaN,
            _ => Bands.OfLimit(DailyBands.SignalOf(check)),
        };

    /// <summary>The values of the last window that a check finds unusual, the furthest first.</summary>
    public IEnumerable<Finding> Findings(Check check) =>
        check switch
        {
            Check.Stuck => _stuck.Findings(),
            Check.Relation => _relation?.Findings() ?? [],
            Check.Week => _weeks.Week.Findings(TimeZoneInfo.ConvertTime(_utc, settings.Zone).DayOfWeek),
            Check.Far => _relation?.FarFindings() ?? [],
            Check.Drift => _weeks.Drift.Findings().Concat(_relation?.DriftFindings() ?? []),
            _ => Bands.Findings(check),
        };

    /// <summary>Judges a window. At the first window of a day, the checks learn from the previous day.</summary>
    /// <param name="peers">The peers' median of each mean; empty without peers.</param>
    public void Take(ReadOnlySpan<float> window, ReadOnlySpan<float> peers, Moment moment)
    {
        moment = moment with { PlantTicks = _clock.TicksAt(moment.Utc) };
        _utc = moment.Utc;
        if (!moment.Has(WindowFacts.AfterAlarm | WindowFacts.Resting))
        {
            EndDrifts(onlySettled: true);
        }

        Bands.IsSpiky = IsSpiky;
        Advance(moment.Age.Ticks / (settings.Day.Ticks / Quarters));
        var means = meanValues.Pick(window);
        Bands.Judge(window, moment);
        moment = moment.With(WindowFacts.Gross, Bands.IsWithheld);
        _stuck.Judge(means, moment);
        _relation?.Judge(means, peers, moment, Bands.IsAllowed && moment.Teaches(Lesson.Bands));
        _weeks.Take(means, moment.With(WindowFacts.Wandering, _isSeasonal || IsSpiky));
        Learn(means, moment);
    }

    /// <inheritdoc cref="WeeklyHabits.Take"/>
    public bool IsHabit(double ofLimit, in Moment moment) => _weeks.Habits.Take(ofLimit, Bands.GrossFields, moment.Teaches(Lesson.Habits));

    /// <summary>Handles an alarm that counts as usual. Only a person can accept a stuck value, or let <c>relation</c> start again.</summary>
    public void Accept(AcceptedChange change)
    {
        Bands.Accept(change);
        _weeks.Week.Accept();
        if (change.On.Has(Check.Drift))
        {
            _weeks.Drift.Accept();
            EndDrifts(onlySettled: false);
        }

        foreach (var window in change.Windows)
        {
            _relation?.Allow(meanValues.Pick(window));
        }

        if (change.IsByTime)
        {
            _relation?.Tolerate(true);
            return;
        }

        _stuck.Accept();
        if (change.On.Has(Check.Relation))
        {
            _relation?.Restart();
        }
    }

    /// <inheritdoc cref="DailyBands.Reject"/>
    public void Reject(DateTimeOffset from, DateTimeOffset to, IReadOnlyList<float[]> windows)
    {
        Bands.Reject(from, to, windows);
        _weeks.Reject(_clock.TicksAt(from), _clock.TicksAt(to));
        _stuck.Reject(windows.Select(window => meanValues.Pick(window).ToArray()));
        _relation?.Far.Allowed.Clear();
    }

    /// <summary>Forgets the days of an alarm whose accepted level has passed.</summary>
    public void Drop(DateTimeOffset from, DateTimeOffset to)
    {
        Bands.Reject(from, to, []);
        _weeks.Drop(_clock.TicksAt(from), _clock.TicksAt(to));
        _relation?.Far.Allowed.Clear();
    }

    /// <summary>Forgets how the last hours have differed.</summary>
    public void ForgetHours()
    {
        _relation?.ForgetMisses();
        _weeks.Week.Interrupt();
    }

    /// <summary>Forgets the last hours and any drift, because the machine was repaired.</summary>
    public void Repair()
    {
        ForgetHours();
        _weeks.Drift.Held.Clear();
        _relation?.Drift.Restart();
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
        state.Version = state.Count(WithFields, WithFields);
        if (state.Version == 0 || !state.Values([sampling]))
        {
            return;
        }

        state.Number(ref _quarter);
        _cover.Walk(state);
        Bands.Walk(state);
        _stuck.Walk(state);
        if (state.Version >= WithWeeks)
        {
            _clock.Walk(state);
            _weeks.Walk(state);
        }

        if (state.Count(_relation is null ? 0 : 1, 1) == 1)
        {
            _relation?.Walk(state);
            Review();
        }
    }

    private void Learn(ReadOnlySpan<float> means, in Moment moment)
    {
        if (moment.Teaches(Lesson.Bands))
        {
            Bands.Learn(moment);
            _cover.Note(moment.Age);
        }

        if (moment.Teaches(Lesson.Hours))
        {
            Bands.LearnHour(moment);
        }

        if (moment.Teaches(Lesson.Stillness))
        {
            _stuck.Learn(means);
        }

        if (moment.Teaches(Lesson.Relation))
        {
            _relation?.Learn(moment.Age);
        }

        if (moment.Teaches(Lesson.FarLimit))
        {
            _relation?.Far.Learn(moment);
        }
    }

    // Passes on what one check has learned for another.
    private void Review()
    {
        _isSeasonal = _relation?.Drift.IsSeasonal == true;
        _relation?.Far.Steps = Array.ConvertAll(meanValues.Names, Bands.StepOf);
    }

    private void EndDrifts(bool onlySettled)
    {
        _weeks.Drift.Held.Clear(onlySettled);
        _relation?.Drift.Held.Clear(onlySettled);
    }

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
        if (isNewDay && (Bands.HasDay ? _cover.IsDay : _cover.IsFirstDay))
        {
            _cover.EndDay();
            Bands.EndDay();
            _stuck.EndDay();
            _weeks.EndDay();
            _relation?.EndDay();
            Review();
        }
    }
}
