using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.Devices.FalseAlarms;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Numbers;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>One device of a monitor, with its state and its alarm. Times come from a monotonic clock.</summary>
internal sealed partial class WatchedDevice
{
    private const double MaxShownScore = 999;
    private const int LongestShown = 100;
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_testWithoutDelay = TimeSpan.FromSeconds(30);
    private readonly MonitorRules _terms;
    private readonly ShownName _shown;
    private readonly SilenceWatch _silence;
    private readonly AlarmSources _sources;
    private readonly UncheckedFields _unchecked;
    private readonly DetectorEnsemble _detectors;
    private readonly ClassWatch _classes;
    private readonly ChangeWatch _changes;
    private readonly FirstReadings _first;
    private readonly NumberWatch _numbers = new();
    private readonly DeviceClock _clock;
    private readonly PendingAlarms _pending;
    private readonly DateTimeOffset? _receivedBefore;
    private TimeSpan? _receivedAt;
    private OpenQuestion? _savedQuestion;
    private TimeSpan? _pausedUntil;
    private TimeSpan _tickedAt;
    private DateTimeOffset _since;
    private string? _shownClass;
    private int _savedVersion;
    private (bool IsSilent, ulong BlindFields, LiveAlarm? Alarm, bool IsPaused, string? Corrected) _ticked;

    /// <param name="name">The device's name; empty for the only device of a dataset.</param>
    /// <param name="level">The device's topic level.</param>
    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    public WatchedDevice(
        string name,
        string level,
        MonitorRules terms,
        DatasetJournal journal,
        TimeSpan now,
        DateTimeOffset utc,
        DeviceMemory? memory = null
    )
    {
        Name = name;
        Level = level;
        memory = JudgedValues.Migrate(memory, terms);
        _terms = terms = terms.For(name, memory);
        _shown = new(ShownOf(name, terms.Dataset))
        {
            Given = memory?.GivenName,
            Described = memory is null ? Captions.Name : memory.DescribedName,
        };
        Journal = journal.Of(level, Shown);
        Journal.LastNote = memory?.Note;
        Journal.AcknowledgedBy = memory?.AcknowledgedBy;
        _clock = new(now, TimeSpan.FromSeconds(memory?.WatchedSeconds ?? 0));
        _silence = new(terms, memory, now);
        _detectors = new(terms, memory, now);
        _classes = new(terms, memory, now);
        Bearing = terms.Vibration is { } vibration ? new(terms, vibration, memory?.Bearing) : null;
        _sources = new(terms, _shown, _silence, _classes, _detectors, Bearing, memory, new(now, now, utc), AskAbout, Journal);
        _unchecked = new(terms, _silence, States);

        // The values of a stored window have other places after a change of the fields.
        var hasSameValues = memory?.Usual?.Values?.SequenceEqual(terms.Values) != false;
        _changes = new(terms, memory?.Change);
        _first = new(terms.Fields);
        Targets = new(level, _sources.Periods, _changes, _sources.Acceptance, _sources.StretchOf)
        {
            Question = terms.QuestionsPerDay > 0 && hasSameValues ? memory?.Question : null,
        };
        _savedQuestion = Question;
        _receivedBefore = memory?.Heard ?? memory?.Unusual?.Time;
        if (hasSameValues && memory?.Unusual is { Window: { } window, Time: { } time } && window.Length >= terms.Values.Count)
        {
            Targets.Restore(new(time, window[..terms.Values.Count], IsUnusual: false));
        }

        _pending = new(_detectors, _classes, now);
        Lessons = new(level, terms, _clock, _detectors, _classes, _changes, _sources, Targets)
        {
            Fits = new(memory?.FitSeconds, now),
            Count = memory?.Lessons ?? 0,
        };
        Timers = new(_clock, _silence, _detectors, _classes, _sources, Lessons.Fits);
        Record = new(level) { ClockBehind = memory?.ClockBehind };
        _since = memory is { Since.UtcTicks: > 0 } ? memory.Since : utc;
        _pausedUntil = now + memory?.PauseLeft(utc);
        _shownClass = _classes.Class;
        if (_shown.Described != Captions.Name)
        {
            Rename(shown => shown.Described = Captions.Name);
        }

        _ticked = Essence;
        _savedVersion = Causes.Version;
    }

    /// <summary>The device's own name.</summary>
    public string Name { get; }

    /// <summary>The device's topic level.</summary>
    public string Level { get; }

    /// <summary>The device's alarm; null for none.</summary>
    public LiveAlarm? Alarm => Causes.Present;

    /// <summary>The causes of its alarm.</summary>
    public DeviceAlarm Causes => _sources.Alarm;

    /// <summary>Its part of the journal.</summary>
    public DeviceJournal Journal { get; }

    /// <summary>What it adds to the history.</summary>
    public DeviceRecord Record { get; }

    /// <summary>The classes that it shows.</summary>
    public ClassWatch Classes => _classes;

    /// <summary>Its bearing; null if the dataset has no signal.</summary>
    public BearingWatch? Bearing { get; }

    /// <summary>What it learns from its history and from answers.</summary>
    public DeviceLessons Lessons { get; }

    /// <summary>When it needs a tick.</summary>
    public DeviceTimers Timers { get; }

    /// <summary>Its place in the queue of the turns; null once it is forgotten.</summary>
    public DeviceQueue.Place? Place { get; set; }

    /// <summary>When it last began to show another class or condition.</summary>
    public DateTimeOffset Since => _since;

    /// <summary>The value of <c>unusual</c> in its state.</summary>
    public double? Unusual => _detectors.Score is { } share && _pausedUntil is null ? Math.Round(Math.Min(share, MaxShownScore), 2) : null;

    /// <summary>What an answer can refer to.</summary>
    public AnswerTargets Targets { get; }

    /// <inheritdoc cref="Detecting.Daily.DailyChecks.IsDamaged"/>
    public bool HasLostChecks => _detectors.Checks.Daily?.IsDamaged == true;

    /// <summary>Its states.</summary>
    public StateWatch States => _sources.States;

    /// <summary>Its place, and the names and units of its fields.</summary>
    public DeviceCaptions Captions => _terms.Captions;

    /// <summary>The fields that have ever had a value, as bits.</summary>
    public ulong ValuedFields => _silence.Fields.Valued;

    /// <inheritdoc cref="SilenceWatch.Successor"/>
    public string? Successor
    {
        get => _silence.Successor;
        set => _silence.Successor = value;
    }

    /// <summary>The false alarms that it remembers.</summary>
    public FalseAlarmWatch FalseAlarms => _sources.FalseAlarms;

    /// <summary>Its fixed limits.</summary>
    public LimitWatch Limits => _sources.Limits;

    /// <summary>The fields and states that any device of the dataset has had.</summary>
    public required HashSet<string> Known { get; init; }

    /// <summary>True if the device has an alarm for values that are still missing.</summary>
    /// <remarks>Each message asks this. The silence is checked first, because the message needs it in the cache anyway.</remarks>
    public bool IsBlind => _silence.Cause is not null && Causes[CauseKind.Silence] is not null;

    /// <summary>True if the device sends no values.</summary>
    public bool IsSilent => _silence.IsSilent;

    /// <summary>True while people have paused the device.</summary>
    public bool IsPaused => _pausedUntil is not null;

    /// <summary>The other devices of the dataset; null if this device is not compared with them.</summary>
    public PeerMeans? Peers { get; init; }

    /// <summary>The device's condition in one word.</summary>
    public string Condition =>
        IsPaused ? "paused"
        : IsSilent ? "silent"
        : Alarm is not null ? "alarm"
        : "normal";

    /// <summary>The open question; null for none.</summary>
    public OpenQuestion? Question => Targets.Question;

    /// <summary>The number of windows without an alarm since the agent's start.</summary>
    public long QuietWindows { get; private set; }

    /// <summary>The last answer that was kept; null for none.</summary>
    public LiveAnswer? Answer { get; set; }

    /// <summary>How long the agent has listened since the device's last value, earlier runs included.</summary>
    public TimeSpan SilentFor(TimeSpan now) => _silence.Lasted(now);

    /// <inheritdoc cref="DeviceClock.Age"/>
    public TimeSpan Age(TimeSpan now) => _clock.Age(now);

    /// <summary>Changes the name that it is shown with.</summary>
    public void Rename(Action<ShownName> change)
    {
        Causes.Rename(change);
        Journal.Rename(Shown);
    }

    /// <summary>Ends its silence at once, because it has taken over a device that sends.</summary>
    public void Succeed(TimeSpan now)
    {
        _silence.Succeed(now);
        Causes.End(CauseKind.Silence, LiveAlarmEnd.Removed($"{ShownOf(Name, _terms.Dataset)} is its successor"));
    }

    /// <inheritdoc cref="SilenceWatch.Left"/>
    public TimeSpan UntilSilent(TimeSpan now) => _silence.Left(now);

    /// <inheritdoc cref="DeviceTimers.UntilDue"/>
    public TimeSpan UntilDue(TimeSpan now) => Timers.UntilDue(now);

    /// <inheritdoc cref="DeviceTimers.UntilTick"/>
    public TimeSpan UntilTick(TimeSpan now, DateTimeOffset utc) =>
        Soonest.Of(
            Timers.UntilTick(now, utc),
            _pausedUntil is null && !Record.HasNews ? _first.UntilShown(now) : TimeSpan.Zero,
            Question is { Text.Text: not null } ? Targets.QuestionExpiresAt - utc : null
        );

    /// <summary>The name in messages. It is shortened, because a topic level may be longer than a retained message allows.</summary>
    public string Shown => _shown.Text;

    /// <summary>The usual range of each value, in the device's last mode.</summary>
    public IReadOnlyList<UsualRange> Usual => _detectors.Baseline.Ranges;

    /// <summary>Its operating modes; empty while it has no usual ranges.</summary>
    public OperatingMode[] Modes => Usual.Count == 0 ? [] : _detectors.Baseline.Comparer.ShownModes;

    /// <summary>The values of the last window that are furthest from what is usual.</summary>
    public IReadOnlyList<LiveReason> Reasons => _detectors.Explainer.Reasons();

    /// <summary>True if the device's state shows the values of its last window, or its readings before the first window.</summary>
    public bool ShowsValues =>
        _terms is { IsMetered: false, SendsHistory: true, WatchesUsual: true }
        && !IsSilent
        && (Targets.Newest is not null || _first.AreShown);

    /// <summary>The values that the device's state shows; null if it shows none.</summary>
    public IReadOnlyDictionary<string, double>? Values =>
        !ShowsValues ? null
        : Targets.Newest is { } last ? ShownValues.Of(_terms, last.Values, Usual, _changes.Changed)
        : _first.Shown;

    /// <inheritdoc cref="Shown"/>
    public static string ShownOf(string name, string dataset) => name.Length == 0 ? dataset : name[..Math.Min(name.Length, LongestShown)];

    /// <summary>Records a single reading. Returns false once the device has a window.</summary>
    public bool Preview(int field, double value, TimeSpan now)
    {
        _first.Take(field, value, now);
        return Targets.Newest is null;
    }

    /// <inheritdoc cref="SilenceWatch.NoteMessage"/>
    public void NoteMessage(FieldSigns fields, TimeSpan now)
    {
        if (fields.Valued != 0)
        {
            _receivedAt = now;
        }

        _silence.NoteMessage(fields, now);
    }

    /// <inheritdoc cref="SilenceWatch.NoteAvailability"/>
    public void NoteAvailability(Availability state, TimeSpan now) => _silence.NoteAvailability(state, now);

    /// <inheritdoc cref="SilenceWatch.NoteState"/>
    public void NoteState(TimeSpan now)
    {
        _receivedAt = _silence.HasOnlyStates ? now : _receivedAt;
        _silence.NoteState(now);
    }

    /// <summary>Removes the outdated values of missing fields from a window. Returns null if the device is silent.</summary>
    public float[]? Visible(float[] window) => IsSilent ? null : _terms.Without(window, _silence.BlindFields);

    /// <summary>Classifies the last window if it came before the model was open.</summary>
    public void NameLast(ModelInUse model)
    {
        if (_terms is { Model: not null, IsMedia: false } && _classes.Named is null && Targets.Last is { } last && !IsBlind)
        {
            _classes.Take(model.ClassOf(last.Values, Level, last.Samples), model, last.Values.AsSpan().Count(float.NaN));
        }
    }

    /// <summary>
    /// Compares later windows with this model's predictions, and schedules a fit of the usual differences. Null keeps the usual behaviour
    /// unchanged.
    /// </summary>
    public void Use(NumbersInUse? model, TimeSpan now)
    {
        if (_numbers.Use(model) && model is not null)
        {
            _detectors.Baseline.Compare(model.Differences, _clock.Age(now));
            if (model.Model is not null)
            {
                Lessons.Fits.Hurry();
            }
        }
    }

    /// <summary>Evaluates a complete window.</summary>
    /// <param name="named">The model's prediction; null without a model.</param>
    /// <param name="samples">The input of a model of raw samples.</param>
    /// <returns>The window as a row of the history; null during a pause.</returns>
    public HistoryRow? Take(
        float[] features,
        NamedClass? named,
        ModelInUse model,
        TimeSpan now,
        DateTimeOffset utc,
        float[]? samples = null
    )
    {
        _clock.NoteWindow(now);
        named =
            named is { } fault && model.IsLive && _terms.AlarmClasses([]).Contains(fault.Class) && _detectors.Baseline.Comparer.IsExplained(features)
                ? null
                : named;
        _classes.Take(named, model, named is null ? 0 : features.AsSpan().Count(float.NaN));
        var compared = _numbers.Take(features, samples ?? features, now);
        if (
            !IsPaused
            && !_terms.IsMedia
            && _changes.Take(_detectors.Baseline.Comparer.Comparable(features), _detectors.Baseline.IsLearning, now, utc, States.ModeCount) is { } question
            && !_classes.ShowsFault
        )
        {
            // A change that the model classifies as a fault gets an alarm, so it needs no question.
            Targets.Question = new(question, features);
        }

        _sources.Incident.Take(features, utc - Targets.Newest?.Time ?? default);
        var facts = _sources.FactsOf(_changes.ShowsFault);
        var last = new HistoryRow(utc, features, IsUnusual: !LearningRule.Allows(Lesson.Modes, facts))
        {
            Samples = samples,
            Mode = States.ModeText,
            ShowsFault = _classes.ShowsFault,
        };
        Targets.Add(last);
        if (_pausedUntil is not null)
        {
            return null;
        }

        if (_terms.WatchesUsual)
        {
            var peers = Peers is null ? [] : Peers.Exchange(Level, features, now, _detectors.Step);
            _detectors.Take(compared, peers, _clock.Age(now), utc, facts);
        }

        Bearing?.Judge(features, last.IsUnusual || _detectors.Score > 1 || _classes.ShowsFault || Limits.IsBroken, _detectors.Baseline.IsLearning);
        _classes.Hints.Take(named, now, utc);
        Targets.Question = _classes.Hints.Ask(Question, _changes.Changed is null ? null : _changes.Last?.Id, HasBehaviourAlarm, last, now);
        if (!last.IsUnusual)
        {
            QuietWindows++;
            Lessons.Fits.NoteWindow();
        }

        if (HasBehaviourAlarm)
        {
            _sources.Periods.NoteWindow(_classes.ShowsAlarmed, _detectors.Score > 1, utc);
        }

        return last;
    }

    /// <summary>Judges a late window, or one of a backlog. It raises no alarm, and counts as usual only if it looks so.</summary>
    /// <returns>The window as a row of the history; null during a pause.</returns>
    public HistoryRow? TakeEarlier(float[] features, DateTimeOffset time)
    {
        if (IsPaused)
        {
            return null;
        }

        var isUsual = LearningRule.Allows(Lesson.Modes, _sources.FactsOf(_changes.ShowsFault)) && !_detectors.Baseline.Comparer.IsBeyond(features);
        return new(time, features, IsUnusual: !isUsual) { Mode = States.ModeText };
    }

    /// <summary>Reads the device's history, and returns its windows with the differences that <see cref="Use"/> compares.</summary>
    public IReadOnlyList<HistoryRow> Recall(IReadOnlyList<HistoryRow> rows, TimeSpan now, DateTimeOffset utc) =>
        _numbers.Recall(rows, now, utc);

    /// <summary>How long the class of its alarm has lasted.</summary>
    public TimeSpan ClassLasted(TimeSpan now) => _classes.Lasted(_clock.Seen(now));

    /// <summary>True if the device has an alarm for a class or for unusual behaviour. People can judge such alarms.</summary>
    public bool HasBehaviourAlarm => _sources.Periods.Present is not null;

    /// <summary>
    /// Records a period in which the agent could not listen. That period does not count as silence, but the time before it does.
    /// </summary>
    public void Excuse(TimeSpan from, TimeSpan now)
    {
        _silence.Excuse(from, now);
        _clock.Excuse(from, now);
    }

    /// <summary>Subtracts a period that has already counted as silence.</summary>
    public void ExcuseSilence(TimeSpan from, TimeSpan to) => _silence.Excuse(from, to);

    /// <inheritdoc cref="DeviceAlarm.Acknowledge"/>
    public bool Acknowledge(LiveNote? note, DateTimeOffset utc)
    {
        var isShown = _ticked.Alarm == Alarm;
        var hasAlarm = Causes.Acknowledge(note, utc);

        // The device's state does not begin anew.
        _ticked.Alarm = isShown ? Alarm : _ticked.Alarm;
        return hasAlarm;
    }

    /// <inheritdoc cref="AlarmSources.Repair"/>
    public void Repair(TimeSpan now, DateTimeOffset utc) => _sources.Repair(new(now, _clock.Seen(now), utc));

    /// <summary>Suspends alarms and learning until the given time.</summary>
    public void Pause(TimeSpan until) => _pausedUntil = until;

    /// <summary>Ends a pause.</summary>
    public void Resume(TimeSpan now)
    {
        _pausedUntil = null;
        _silence.Resume(now);
    }

    /// <summary>Raises an alarm for a moment, to show that alarms arrive.</summary>
    public void Test(TimeSpan now) =>
        _sources.Test.Until = now + (_terms.RaiseAfter > TimeSpan.Zero ? _terms.RaiseAfter : s_testWithoutDelay);

    /// <summary>
    /// Advances the timers. Returns true if the device must be stored at once. A new class is no reason, because it can change often.
    /// </summary>
    public bool Tick(TimeSpan now, DateTimeOffset utc)
    {
        if (_pausedUntil <= now)
        {
            Resume(now);
            Journal.EndPause(utc);
        }

        _silence.Tick(now, utc, (int)(_clock.Age(now) / s_day), IsPaused, States.SendsEvents);
        var seen = _clock.Seen(now);
        if (IsPaused || IsSilent || (_silence.BlindFields & ~_ticked.BlindFields) != 0)
        {
            _detectors.Drop(IsPaused, seen);
            _classes.Drop(IsPaused);
        }

        _detectors.Tick(seen);
        _classes.Tick(seen);
        _sources.Update(new(now, seen, utc), IsPaused, Targets);

        if (Question is { Text.Text: not null } && Targets.CanBeAsked(utc))
        {
            // A question about a change expires, because without a model no other question would replace it.
            Targets.Question = null;
        }

        Targets.Question = _classes.Renamed(Question);
        _first.Tick(now);
        var isOther = _ticked != Essence;
        if (isOther || _shownClass != _classes.Class)
        {
            _since = utc;
        }

        _shownClass = _classes.Class;
        _ticked = Essence;
        _tickedAt = now;
        Timers.NoteTick();
        return isOther || _savedVersion != Causes.Version || Question != _savedQuestion;
    }

    /// <summary>Takes the tick of the last turn, if the device has slept through it. That tick only counts how long a cause lasts.</summary>
    public void CatchUp(TimeSpan now, DateTimeOffset utc)
    {
        if (_tickedAt < now && !Timers.IsIdle)
        {
            Tick(now, utc);
        }
    }

    /// <summary>True if a kill would lose too much of its timers, or of what it has learned.</summary>
    public bool IsSaveDue(TimeSpan now) => _silence.IsSaveDue(now) || _pending.IsSaveDue(_clock.Seen(now)) || _detectors.Checks.IsSaveDue;

    private void AskAbout(LiveQuestion question)
    {
        if (_terms.QuestionsPerDay > 0)
        {
            Targets.Question = new(question, Targets.Newest?.Values ?? []);
        }
    }

    // A change of any of these values is stored at once.
    private (bool, ulong, LiveAlarm?, bool, string?) Essence => (IsSilent, _silence.BlindFields, Alarm, IsPaused, _classes.Corrected);
}
