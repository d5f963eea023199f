using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.History;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>One device of a monitor. It owns the device's parts, and advances them in time. Times come from a monotonic clock.</summary>
internal sealed class WatchedDevice
{
    private const int LongestShown = 100;
    private static readonly TimeSpan s_day = TimeSpan.FromDays(1);
    private static readonly TimeSpan s_testWithoutDelay = TimeSpan.FromSeconds(30);
    private readonly DateTimeOffset? _receivedBefore;
    private TimeSpan? _receivedAt;
    private TimeSpan _tickedAt;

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
        Terms = terms = terms.For(name, memory);
        Naming = new(ShownOf(name, terms.Dataset))
        {
            Given = memory?.GivenName,
            Described = memory is null ? Captions.Name : memory.DescribedName,
        };
        Journal = journal.Of(level, Shown);
        Journal.LastNote = memory?.Note;
        Journal.AcknowledgedBy = memory?.AcknowledgedBy;
        Clock = new(now, TimeSpan.FromSeconds(memory?.WatchedSeconds ?? 0));
        Silence = new(terms, memory, now);
        Detectors = new(terms, memory, now);
        Classes = new(terms, memory, now);
        Bearing = terms.Vibration is { } vibration ? new(terms, vibration, memory?.Bearing) : null;
        Sources = new(terms, Naming, Silence, Classes, Detectors, Bearing, memory, new(now, now, utc), AskAbout, Journal);
        var changes = new ChangeWatch(terms, memory?.Change);
        Targets = new(level, Sources.Periods, changes, Sources.Acceptance, Sources.StretchOf);
        Targets.Restore(memory, terms);
        Lessons = new(level, terms, Clock, Detectors, Classes, changes, Sources, Targets)
        {
            Fits = new(memory?.FitSeconds, now),
            Count = memory?.Lessons ?? 0,
        };
        Timers = new(Clock, Silence, Detectors, Classes, Sources, Lessons.Fits);
        Record = new(level) { ClockBehind = memory?.ClockBehind };
        PausedUntil = now + memory?.PauseLeft(utc);
        _receivedBefore = memory?.Heard ?? memory?.Unusual?.Time;
        if (Naming.Described != Captions.Name)
        {
            Rename(shown => shown.Described = Captions.Name);
        }

        Windows = new(this, changes);
        Status = new(this, changes);
        Transitions = new(this, memory is { Since.UtcTicks: > 0 } ? memory.Since : utc);
        Checkpoint = new(this, changes, now);
    }

    /// <summary>The device's own name.</summary>
    public string Name { get; }

    /// <summary>The device's topic level.</summary>
    public string Level { get; }

    /// <summary>The monitor's rules, with this device's captions.</summary>
    public MonitorRules Terms { get; }

    public ShownName Naming { get; }

    public DeviceClock Clock { get; }

    public SilenceWatch Silence { get; }

    public DetectorEnsemble Detectors { get; }

    public ClassWatch Classes { get; }

    /// <summary>Its bearing; null if the dataset has no signal.</summary>
    public BearingWatch? Bearing { get; }

    public AlarmSources Sources { get; }

    public AnswerTargets Targets { get; }

    public DeviceLessons Lessons { get; }

    public DeviceTimers Timers { get; }

    public DeviceJournal Journal { get; }

    public DeviceRecord Record { get; }

    public WindowEvaluator Windows { get; }

    public DeviceStatus Status { get; }

    public DeviceTransitions Transitions { get; }

    public DeviceCheckpoint Checkpoint { get; }

    /// <summary>The fields and states that any device of the dataset has had.</summary>
    public required HashSet<string> Known { get; init; }

    /// <summary>The other devices of the dataset; null if this device is not compared with them.</summary>
    public PeerMeans? Peers { get; init; }

    /// <summary>Its place in the queue of the turns; null once it is forgotten.</summary>
    public DeviceQueue.Place? Place { get; set; }

    /// <summary>Alarms and learning are suspended until this time; null without a pause.</summary>
    public TimeSpan? PausedUntil { get; set; }

    /// <summary>The name in messages. It is shortened, because a topic level may be longer than a retained message allows.</summary>
    public string Shown => Naming.Text;

    /// <summary>Its place, and the names and units of its fields.</summary>
    public DeviceCaptions Captions => Terms.Captions;

    /// <summary>The device's alarm; null for none.</summary>
    public LiveAlarm? Alarm => Causes.Present;

    /// <summary>The causes of its alarm.</summary>
    public DeviceAlarm Causes => Sources.Alarm;

    public StateWatch States => Sources.States;

    public LimitWatch Limits => Sources.Limits;

    /// <summary>The open question; null for none.</summary>
    public OpenQuestion? Question => Targets.Question;

    /// <summary>True if the device has an alarm for values that are still missing.</summary>
    /// <remarks>Each message asks this. The silence is checked first, because the message needs it in the cache anyway.</remarks>
    public bool IsBlind => Silence.Cause is not null && Causes[CauseKind.Silence] is not null;

    /// <summary>True if the device sends no values.</summary>
    public bool IsSilent => Silence.IsSilent;

    /// <summary>True while people have paused the device.</summary>
    public bool IsPaused => PausedUntil is not null;

    /// <summary>True if the device has an alarm for a class or for unusual behaviour. People can judge such alarms.</summary>
    public bool HasBehaviourAlarm => Sources.Periods.Present is not null;

    /// <inheritdoc cref="Shown"/>
    public static string ShownOf(string name, string dataset) => name.Length == 0 ? dataset : name[..Math.Min(name.Length, LongestShown)];

    /// <summary>When its last value came, also in an earlier run; null if that is not known.</summary>
    public DateTimeOffset? LastValueTime(TimeSpan now, DateTimeOffset utc) => utc - (now - _receivedAt) ?? _receivedBefore;

    /// <inheritdoc cref="SilenceWatch.NoteMessage"/>
    public void NoteMessage(FieldSigns fields, TimeSpan now)
    {
        _receivedAt = fields.Valued != 0 ? now : _receivedAt;
        Silence.NoteMessage(fields, now);
    }

    /// <inheritdoc cref="SilenceWatch.NoteState"/>
    public void NoteState(TimeSpan now)
    {
        _receivedAt = Silence.HasOnlyStates ? now : _receivedAt;
        Silence.NoteState(now);
    }

    /// <summary>Records a period in which the agent could not listen. It does not count as silence, but the time before it does.</summary>
    public void Excuse(TimeSpan from, TimeSpan now)
    {
        Silence.Excuse(from, now);
        Clock.Excuse(from, now);
    }

    /// <summary>Changes the name that it is shown with.</summary>
    public void Rename(Action<ShownName> change)
    {
        Causes.Rename(change);
        Journal.Rename(Shown);
    }

    /// <summary>Ends its silence at once, because it has taken over a device that sends.</summary>
    public void Succeed(TimeSpan now)
    {
        Silence.Succeed(now);
        Causes.End(CauseKind.Silence, LiveAlarmEnd.Removed($"{ShownOf(Name, Terms.Dataset)} is its successor"));
    }

    /// <inheritdoc cref="DeviceAlarm.Acknowledge"/>
    public bool Acknowledge(LiveNote? note, DateTimeOffset utc)
    {
        var before = Alarm;
        var hasAlarm = Causes.Acknowledge(note, utc);
        Transitions.NoteAcknowledged(before);
        return hasAlarm;
    }

    /// <summary>Ends a pause.</summary>
    public void Resume(TimeSpan now)
    {
        PausedUntil = null;
        Silence.Resume(now);
    }

    /// <summary>Raises an alarm for a moment, to show that alarms arrive.</summary>
    public void Test(TimeSpan now) => Sources.Test.Until = now + (Terms.RaiseAfter > TimeSpan.Zero ? Terms.RaiseAfter : s_testWithoutDelay);

    /// <summary>Advances the timers. Returns true if the device must be stored at once.</summary>
    public bool Tick(TimeSpan now, DateTimeOffset utc)
    {
        if (PausedUntil <= now)
        {
            Resume(now);
            Journal.EndPause(utc);
        }

        Silence.Tick(now, utc, (int)(Clock.Age(now) / s_day), IsPaused, States.SendsEvents);
        var seen = Clock.Seen(now);
        if (IsPaused || IsSilent || Transitions.HasLostField)
        {
            Detectors.Drop(IsPaused, seen);
            Classes.Drop(IsPaused);
        }

        Detectors.Tick(seen);
        Classes.Tick(seen);
        Sources.Update(new(now, seen, utc), IsPaused, Targets);

        // A question about a change expires, because without a model no other question would replace it.
        Targets.Question = Classes.Renamed(Question is { Text.Text: not null } && Targets.CanBeAsked(utc) ? null : Question);
        Status.First.Tick(now);
        var isOther = Transitions.Tick(utc);
        _tickedAt = now;
        Timers.NoteTick();
        return isOther || Checkpoint.IsOutdated;
    }

    /// <summary>Takes the tick of the last turn, if the device has slept through it. It only counts how long a cause lasts.</summary>
    public void CatchUp(TimeSpan now, DateTimeOffset utc)
    {
        if (_tickedAt < now && !Timers.IsIdle)
        {
            Tick(now, utc);
        }
    }

    /// <inheritdoc cref="DeviceTimers.UntilTick"/>
    public TimeSpan UntilTick(TimeSpan now, DateTimeOffset utc) =>
        Soonest.Of(
            Timers.UntilTick(now, utc),
            !IsPaused && !Record.HasNews ? Status.First.UntilShown(now) : TimeSpan.Zero,
            Question is { Text.Text: not null } ? Targets.QuestionExpiresAt - utc : null
        );

    private void AskAbout(LiveQuestion question)
    {
        if (Terms.QuestionsPerDay > 0)
        {
            Targets.Question = new(question, Targets.Newest?.Values ?? []);
        }
    }
}
