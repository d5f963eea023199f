using FlameEdge.Live.Detecting.Daily;
using FlameEdge.Live.Detecting.Levels;

namespace FlameEdge.Live.Detecting;

/// <summary>Finds the facts of each window of one device, and lets all checks judge and learn. A window allocates nothing.</summary>
/// <param name="range">The check <c>range</c>.</param>
/// <param name="alarms">Which checks are on.</param>
/// <param name="pace">The time between windows.</param>
internal sealed class Detector(DetectorSettings settings, UsualBehaviour range, CheckAlarms alarms, WindowPace pace)
{
    // After this many hours, the repair of a learned fault would raise a new alarm. On a device that wanders, no old level returns.
    private const int LastingHours = 6;

    private TimeSpan _calmFrom;
    private bool _isLasting;

    /// <summary>Turns the checks on and off.</summary>
    public AlarmRule Rule { get; } = new(settings, range, alarms, pace);

    /// <inheritdoc cref="AlarmRule.Levels"/>
    public LevelKeeper? Levels => Rule.Levels;

    /// <summary>The checks that learn once a day; null if none is chosen.</summary>
    public DailyChecks? Daily => Levels?.Checks;

    /// <summary>How long the device had been watched at its last window.</summary>
    public TimeSpan Age { get; private set; }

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

    /// <inheritdoc cref="AlarmRule.Tick"/>
    public void Tick(TimeSpan now)
    {
        var wasOn = alarms.IsOn;
        Rule.Tick(now);
        if (alarms.IsOn && !wasOn)
        {
            Levels?.Wandering.NoteAlarm(Age);
        }

        _isLasting = alarms.IsOn && now - alarms[Check.Range].Since >= settings.Hour * LastingHours;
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
