using FlameEdge.Live.Detecting;
using FlameEdge.Live.Devices.Anomalies;
using FlameEdge.Live.Devices.FalseAlarms;
using FlameEdge.Live.Devices.Incidents;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Live.Journal;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Connects the alarm of one device with its sources, with people's answers, and with the stored state.</summary>
internal sealed class AlarmSources
{
    private readonly SilenceWatch _silence;
    private readonly ClassWatch _classes;
    private readonly DetectorEnsemble _detectors;
    private readonly DeviceJournal _journal;
    private readonly TimeSpan _raiseAfter;
    private readonly bool _isMedia;
    private int _version;

    /// <param name="shown">The device's name in messages.</param>
    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    /// <param name="ask">Receives the question that remains after an acceptance.</param>
    public AlarmSources(
        MonitorRules terms,
        ShownName shown,
        SilenceWatch silence,
        ClassWatch classes,
        DetectorEnsemble detectors,
        BearingWatch? bearing,
        DeviceMemory? memory,
        AlarmTime time,
        Action<LiveQuestion> ask,
        DeviceJournal journal
    )
    {
        _silence = silence;
        _classes = classes;
        _detectors = detectors;
        _journal = journal;
        _raiseAfter = terms.RaiseAfter;
        _isMedia = terms.IsMedia;
        States = new(terms, shown, memory);
        Limits = new(terms, shown, memory);
        Incident = new(terms, shown, detectors, States, Limits, memory);
        Acceptance = new(terms, detectors, memory, ask, IsAcceptanceBarred);
        FalseAlarms = new(terms, detectors, journal, memory?.FalseAlarms);
        Test = new(shown, detectors);
        var isAtOnce = terms.IsMedia && terms.RaiseAfter == TimeSpan.Zero;
        Alarm = new(
            shown,
            [
                (States.Faults, null),
                (WithRace(Limits.Faults), () => Incident.Limit.Acknowledged),
                (new SilenceCause(shown, _silence), null),
                (WithRace(new ClassCause(shown, _classes, detectors, Incident.Class, StartOfNamed, isAtOnce)), NamedAt),
                (
                    WithRace(new BehaviourCause(shown, detectors, _classes, Acceptance, Incident.Behaviour, FalseAlarms)),
                    AcknowledgementOfClass
                ),
                (Test, null),
            ],
            Incident,
            journal.Add
        );
        journal.OpenIncident = () => Incident.Life.Open;
        Alarm.Restore(memory, time.Utc);
        Shown = new(terms, shown, Alarm, silence, classes, Limits);
        Periods = new(Alarm);
        Periods.Update(memory?.AlarmClass, memory?.AlarmTo ?? time.Utc, cause => memory?.AlarmFrom ?? cause.Time - _raiseAfter);
        _version = Alarm.Version;
        if (memory is { Series: null } && Alarm[CauseKind.Behaviour] is { } older)
        {
            Acceptance.Begin(older, time, memory.IsJudged);
        }

        ICauseSource WithRace(ICauseSource source) => RaceCause.Around(source, bearing, shown);
    }

    public DeviceAlarm Alarm { get; }

    public DeviceIncident Incident { get; }

    public ShownCauses Shown { get; }

    public AlarmPeriods Periods { get; }

    public LevelAcceptance Acceptance { get; }

    public FalseAlarmWatch FalseAlarms { get; }

    public StateWatch States { get; }

    public LimitWatch Limits { get; }

    public TestCause Test { get; }

    private string? AlarmClass => _classes.OfCause is [var newest, ..] ? newest : null;

    /// <summary>What the alarm, the classes and people's answers say about the last window.</summary>
    /// <param name="isAnswered">True if the window shows a change that people have called a fault.</param>
    public WindowFacts FactsOf(bool isAnswered)
    {
        var hasClass = Alarm[CauseKind.Class] is not null && !Alarm.IsResting(CauseKind.Class);
        var mayReturn = Incident.IsInDoubt && (Incident.Class.IsResting || Acceptance.Series is { IsFault: true });
        var hasAlarm = (_isMedia ? _classes.ShowsFault : hasClass) || _detectors.IsOn || isAnswered || Incident.IsInDoubt;
        return (hasAlarm ? WindowFacts.Alarm : default)
            | (hasClass || _classes.ShowsFault || isAnswered || mayReturn ? WindowFacts.KnownFault : default)
            | (Alarm.IsResting(CauseKind.Behaviour) ? WindowFacts.Resting : default);
    }

    /// <summary>Begins, changes and ends the causes.</summary>
    /// <param name="targets">Knows the times of the last windows.</param>
    public void Update(AlarmTime time, bool isPaused, AnswerTargets targets)
    {
        States.Tick(time.Now);
        Limits.Tick(time.Now, isAtOnce: isPaused);
        Incident.Tick(time.Seen, _silence.IsSilent);
        NoteShown();
        if (isPaused)
        {
            Alarm.Close(LiveAlarmEnd.Paused, time.Utc);
            States.Faults.Pause(_journal);
            Limits.Faults.Pause(_journal);
        }
        else
        {
            Alarm.Update(time, lacksOnlyFields: _silence.Cause?.Kind == BlindnessKind.Fields);
        }

        Acceptance.Tick(Alarm, time);
        if (_version != Alarm.Version)
        {
            _version = Alarm.Version;
            UpdatePeriods(time.Utc, targets);
        }
    }

    /// <summary>Ends the causes that an answer rejects, or names the fault. Returns true if it is about a cause that is on.</summary>
    public bool Judge(GivenAnswer answer, DateTimeOffset utc)
    {
        var isOfClass = Alarm[CauseKind.Class]?.Time <= answer.To;
        var isPresent = isOfClass || Alarm[CauseKind.Behaviour]?.Time <= answer.To;
        var end = LiveAlarmEnd.Answered(answer.Class ?? "usual");
        if (isOfClass && answer.IsUsual != false)
        {
            _classes.Correct();
            Alarm.End(CauseKind.Class, end);
        }

        if (isPresent && answer.IsUsual == true)
        {
            Alarm.End(CauseKind.Behaviour, end);
        }

        Incident.Life.ForgetNaming();
        if (answer is { IsUsual: false, Class: { } fault } && NamesFault(answer))
        {
            var isRenamed = isOfClass && !_isMedia && _classes.NameAgain(fault);
            if (Alarm.Name(fault, isRenamed, utc))
            {
                _journal.AcknowledgedBy = _journal.Signer();
            }
        }

        Acceptance.Judge(answer, isPresent);
        return isPresent;
    }

    /// <summary>The present name of an alarm's fault, and since when that fault is known to last; null if it has no name.</summary>
    /// <remarks>Each picture or clip shows another part, so their faults form no stretch.</remarks>
    public (string, DateTimeOffset)? StretchOf(AlarmPeriod period) =>
        period switch
        {
            _ when _isMedia => null,
            { IsOfClass: true } when period == Periods.Present && AlarmClass is { } name => (
                name,
                Alarm[CauseKind.Class]?.Time ?? period.From
            ),
            { Class: { } last } when _classes.NameOf(last) is { } name => (name, period.From),

            // A name from before this cause belongs to another fault of the incident.
            { IsOfClass: false }
                when period == Periods.Behaviour
                    && Alarm[CauseKind.Behaviour] is { } cause
                    && Incident.Life.Memory?.NamedAt >= cause.Time
                    && Incident.Life.Named.FirstOrDefault() is { } name => (name, cause.Time),
            _ => null,
        };

    /// <summary>Takes back what an answer has done to the alarm.</summary>
    public void Undo(GivenAnswer answer)
    {
        Acceptance.Undo(answer);
        FalseAlarms.Undo(answer);
        if (answer.Class is { } fault && Incident.Life.Memory?.Naming is { } naming)
        {
            if (naming.IsRenamed)
            {
                _classes.Unname(fault);
            }

            Alarm.Unname();
        }
    }

    /// <summary>Closes the incident after a repair. A cause that is still there opens a new one.</summary>
    public void Repair(AlarmTime time)
    {
        Alarm.Close(LiveAlarmEnd.Repaired, time.Utc);
        _detectors.Feedback.Repair(time.Seen);
        _classes.Drop(isPause: true);
        _silence.ClearIfOver();
        Limits.Tick(time.Now, isAtOnce: true);
    }

    /// <summary>Ends the alarm for unusual behaviour as accepted, unless the history shows that a value still moves away.</summary>
    public bool TryAccept(IReadOnlyList<HistoryRow> rows, DateTimeOffset utc)
    {
        if (Alarm[CauseKind.Behaviour] is not { } cause || Acceptance.TryAccept(cause, rows, utc) is not { } end)
        {
            return false;
        }

        Alarm.End(CauseKind.Behaviour, end);
        return true;
    }

    /// <summary>Adds the alarm and its sources to a device's stored state.</summary>
    public DeviceMemory Save(DeviceMemory memory) =>
        Incident.Save(memory) with
        {
            Alarm = Alarm.Present,
            Causes = Alarm.Present?.Others is null ? null : [.. Alarm.Causes],
            Note = _journal.LastNote,
            AcknowledgedBy = _journal.AcknowledgedBy,
            States = States.Values,
            StateFaults = States.Faults.Save(),
            Limits = Limits.Commanded,
            LimitFaults = Limits.Faults.Save(),
            Series = Acceptance.Series,
            Accepted = Acceptance.Last,
            FalseAlarms = FalseAlarms.Save(),
            AlarmFrom = Periods.Present?.From,
            AlarmTo = Alarm.IsResting(CauseKind.Class) || Alarm.IsResting(CauseKind.Behaviour) ? Periods.Present?.To : null,
            AlarmClass = AlarmClass,
            IsJudged = Periods.Present is not null && Acceptance.Series is { IsFault: true },
        };

    // Another class for a part of a class alarm's time labels only that part.
    private bool NamesFault(GivenAnswer answer) =>
        Incident.Life.Open?.Since <= answer.To
        && (
            _isMedia
            || Alarm[CauseKind.Class] is not { Time: var start }
            || _classes.OfCause.Contains(answer.Class)
            || (start <= answer.To && (answer.IsAboutClass || answer.From <= start))
        );

    private void UpdatePeriods(DateTimeOffset utc, AnswerTargets targets) =>
        Periods.Update(AlarmClass, utc, _ => targets.WindowTimeAt(utc - _raiseAfter));

    private void NoteShown()
    {
        Incident.Limit.Tick();
        if (Incident.Class.Mark is not null && _classes.ShowsCause == true)
        {
            Incident.Class.NoteShown();
        }

        if (Incident.Behaviour.Mark is not null && _detectors.Assess() is { IsOn: true, IsAnomalous: true })
        {
            Incident.Behaviour.NoteShown();
        }
    }

    private bool IsAcceptanceBarred() => (Alarm[CauseKind.Class] ?? Alarm[CauseKind.State] ?? Alarm[CauseKind.Limit]) is not null;

    // Unusual behaviour beside a class is the same fault.
    private DateTimeOffset? AcknowledgementOfClass() => Alarm[CauseKind.Class]?.Acknowledged;

    // A class that people have named in this incident is no news to them.
    private DateTimeOffset? NamedAt() =>
        Incident.Life.Memory?.NamedAt is { } time
        && _classes.Alarmed.Intersect(Incident.Life.Named).Any()
        && !_classes.Alarmed.Except(Incident.Life.Named).Except(_classes.Kept).Any()
            ? time
            : null;

    private DateTimeOffset? StartOfNamed() => NamedAt() is null ? null : Alarm[CauseKind.Behaviour]?.Time;
}
