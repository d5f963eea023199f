using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;

namespace FlameEdge.Live.Detecting;

/// <summary>Finds the facts of each window of one device, and lets all checks judge and learn. A window allocates nothing.</summary>
/// <param name="range">The check <c>range</c>.</param>
/// <param name="alarms">Which checks are on.</param>
/// <param name="pace">The time between windows.</param>
internal sealed class CheckDetector(DetectorSettings settings, UsualBehaviour range, CheckAlarms alarms, WindowPace pace)
{
    // After this many hours, the repair of a learned fault would raise a new alarm. On a device that wanders, no old level returns.
    private const int LastingHours = 6;

    private TimeSpan _calmFrom;
    private bool _isLasting;
    private bool _isChanged;

    /// <summary>Which checks are on.</summary>
    public CheckAlarms Alarms => alarms;

    public GrossNews News { get; } = new(settings, alarms.IsOn);

    /// <summary>The checks that have gone on at the last <see cref="Tick"/>.</summary>
    public CheckSet Begun { get; private set; }

    /// <summary>The fields that have become gross at the last <see cref="Tick"/>, as bits.</summary>
    public ulong Joined { get; private set; }

    /// <inheritdoc cref="WindowPace.Step"/>
    public TimeSpan Step => pace.Step;

    /// <summary>True if the daily checks should be stored: after a day, an answer, and a check that has gone on or off.</summary>
    public bool IsSaveDue => Levels is { } levels && (_isChanged || levels.IsSaveDue);

    /// <summary>Turns the checks on and off.</summary>
    public AlarmRule Rule { get; } = new(settings, range, alarms, pace);

    /// <inheritdoc cref="AlarmRule.Levels"/>
    public LevelKeeper? Levels => Rule.Levels;

    /// <summary>The checks that learn once a day; null if none is chosen.</summary>
    public DailyChecks? Daily => Levels?.Checks;

    /// <summary>How long the device had been watched at its last window.</summary>
    public TimeSpan Age { get; private set; }

    public Assessment Assess() => alarms.Assess();

    /// <summary>Creates the daily checks for windows with these values.</summary>
    /// <param name="sampling">Describes how windows are cut.</param>
    /// <param name="state">The result of <see cref="Save"/>; null to start without knowledge.</param>
    public void Restore(string[] names, string sampling, byte[]? state) =>
        Rule.Levels = settings.Checks.HasDaily ? LevelKeeper.Of(settings, names, sampling, state) : null;

    /// <summary>Adapts the daily checks to windows with other values.</summary>
    public void Change(string[] names, string sampling)
    {
        Restore(names, sampling, Levels?.Save());
        _isChanged = true;
    }

    /// <summary>Judges a window, and learns what <see cref="LearningRule"/> allows.</summary>
    /// <param name="peers">The peers' median of each mean; empty without peers.</param>
    /// <param name="age">How long the device has been watched.</param>
    /// <param name="facts">What the device's alarms and answers say about the window.</param>
    public void Take(ReadOnlySpan<float> window, ReadOnlySpan<float> peers, TimeSpan age, DateTimeOffset utc, WindowFacts facts)
    {
        var moment = MomentOf(age, utc, facts);
        window = Levels is null ? window : Levels.Spikes.Take(window, age);
        Levels?.Take(window, peers, moment);
        var judged = range.Judge(window);
        if (judged is { } found && moment.Teaches(Lesson.RangeLimit) && range.HasRange)
        {
            // On a fast device `range` raises alarms alone. There, only a higher limit can end a false alarm after a drift.
            var isOn = alarms[Check.Range].IsOn;
            var rests = moment.Has(WindowFacts.Resting) && alarms is { IsOn: false, IsSuspended: false };
            range.Days.Count(found.Score, age, isOn, keepsLimit: (isOn || rests) && Rule.IsSlow);
        }

        Rule.Take(judged?.OfLimit, moment);
    }

    /// <summary>Passes over a window that the checks must neither judge nor learn.</summary>
    /// <param name="age">How long the device has been watched.</param>
    public void Skip(TimeSpan age)
    {
        pace.Note(age);
        Rule.Review([]);
    }

    /// <summary>Turns the checks on or off.</summary>
    /// <param name="hasScores">False after a start, before the first window. Only the stored timers run then.</param>
    public void Tick(bool hasScores, TimeSpan now)
    {
        var before = alarms.On;
        if (hasScores)
        {
            FollowScores(now);
        }
        else
        {
            for (var check = Check.Stuck; check <= Check.Range; check++)
            {
                alarms.Update(check, alarms[check].IsConditionMet, pace.Step, now);
            }
        }

        Begun = new(alarms.On.Bits & ~before.Bits);
        _isChanged |= alarms.On != before;
    }

    /// <inheritdoc cref="DailyChecks.Reject"/>
    public void Reject(DateTimeOffset from, DateTimeOffset to, IReadOnlyList<float[]> windows)
    {
        Daily?.Reject(from, to, windows);
        _isChanged = true;
    }

    /// <inheritdoc cref="DailyChecks.Repair"/>
    public void Repair()
    {
        Daily?.Repair();
        _isChanged = true;
    }

    /// <summary>The state of the daily checks; null without them. From this call on it counts as stored.</summary>
    public byte[]? Save()
    {
        _isChanged = false;
        return Levels?.Save();
    }

    private void FollowScores(TimeSpan now)
    {
        var wasOn = alarms.IsOn;
        Rule.Tick(now);
        if (alarms.IsOn && !wasOn)
        {
            Levels?.Wandering.NoteAlarm(Age);
        }

        _isLasting = alarms.IsOn && now - alarms[Check.Range].Since >= settings.Hour * LastingHours;
        Joined = News.Update(Rule.Keeps(Check.Record) ? Daily?.Bands.HugeFields ?? 0 : 0, now);
    }

    private Moment MomentOf(TimeSpan age, DateTimeOffset utc, WindowFacts facts)
    {
        var passed = pace.Note(age);
        var moment = new Moment(age, utc, pace.Step, passed, facts);
        var wanders = Levels?.Wandering.IsOn(age) == true;
        Age = age;
        _calmFrom = alarms.IsOn || moment.Has(WindowFacts.KnownFault) ? age + settings.Hour : _calmFrom;
        return moment
            .With(WindowFacts.Wandering, wanders)
            .With(WindowFacts.LastingAlarm, _isLasting && !wanders)
            .With(WindowFacts.AfterAlarm, age < _calmFrom || alarms.IsInDoubt);
    }
}
