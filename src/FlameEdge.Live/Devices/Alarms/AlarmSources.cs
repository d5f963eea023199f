using FlameEdge.Live.Journal;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Connects the alarm of one device with its sources, with people's answers, and with the stored state.</summary>
internal sealed class AlarmSources
{
    private readonly SilenceWatch _silence;
    private readonly ClassWatch _classes;
    private readonly DeviceJournal _journal;

    /// <param name="shown">The device's name in messages.</param>
    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    /// <param name="ask">Receives the question that remains after an acceptance.</param>
    public AlarmSources(
        MonitorRules terms,
        ShownName shown,
        SilenceWatch silence,
        ClassWatch classes,
        UsualWatch usual,
        DeviceMemory? memory,
        AlarmTime time,
        Action<LiveQuestion> ask,
        DeviceJournal journal
    )
    {
        _silence = silence;
        _classes = classes;
        _journal = journal;
        States = new(terms, shown, memory);
        Limits = new(terms, shown, memory);
        Acceptance = new(terms, usual, memory, ask);
        Test = new(shown, usual);
        Alarm = new(
            shown,
            [
                States.Faults,
                Limits.Faults,
                new SilenceCause(shown, _silence),
                new ClassCause(shown, _classes, usual),
                new BehaviourCause(shown, usual, _classes, Acceptance),
                Test,
            ],
            journal
        );
        Alarm.Restore(memory);
        Periods = new(Alarm, terms.RaiseAfter);
        Periods.Update(memory?.AlarmClass, time.Utc, from => memory?.AlarmFrom ?? from);
        if (memory is { Series: null } && Alarm[CauseKind.Behaviour] is { } older)
        {
            Acceptance.Begin(older, time, memory.IsJudged);
        }
    }

    public DeviceAlarm Alarm { get; }

    public AlarmPeriods Periods { get; }

    public LevelAcceptance Acceptance { get; }

    public StateWatch States { get; }

    public LimitWatch Limits { get; }

    public TestCause Test { get; }

    private string? AlarmClass => _classes.Alarmed is [var newest, ..] ? newest : null;

    /// <summary>Begins, changes and ends the causes.</summary>
    /// <param name="targets">Knows the times of the last windows.</param>
    public void Update(AlarmTime time, bool isPaused, AnswerTargets targets)
    {
        var before = Alarm.Present;
        Limits.Tick(time.Now);
        if (isPaused)
        {
            Alarm.Pause();
            States.Faults.Pause(_journal);
            Limits.Faults.Pause(_journal);
        }
        else
        {
            Alarm.Update(time, lacksOnlyFields: _silence.Cause?.Kind == BlindnessKind.Fields);
        }

        Acceptance.Tick(Alarm, time);
        if (!ReferenceEquals(Alarm.Present, before))
        {
            Periods.Update(AlarmClass, time.Utc, targets.WindowTimeAt);
        }
    }

    /// <summary>Ends the causes that a person's answer rejects. Returns true if it is about a cause that is on.</summary>
    public bool Judge(GivenAnswer answer)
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

        Acceptance.Judge(answer, isPresent);
        return isPresent;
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
        memory with
        {
            Alarm = Alarm.Present,
            Causes = Alarm.Present?.Others is null ? null : [.. Alarm.Causes],
            Note = _journal.LastNote,
            States = States.Values,
            StateFaults = States.Faults.Save(),
            Limits = Limits.Commanded,
            LimitFaults = Limits.Faults.Save(),
            Series = Acceptance.Series,
            Accepted = Acceptance.Last,
            AlarmFrom = Periods.Present?.From,
            AlarmClass = AlarmClass,
            IsJudged = Periods.Present is not null && Acceptance.Series is { IsFault: true },
        };
}
