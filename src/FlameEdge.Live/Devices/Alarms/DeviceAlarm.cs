using FlameEdge.Channels;
using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Joins the causes of a device into its alarm and its incident. No cause replaces another, and each end has its reason.</summary>
internal sealed class DeviceAlarm
{
    // The texts of all causes must fit one retained message.
    private const int LongestOther = 200;

    private readonly ShownName _shown;
    private readonly DeviceIncident _incident;
    private readonly CauseLife[] _lives;
    private readonly Action<AlarmEvent> _report;
    private readonly List<AlarmEvent> _steps = [];
    private AlarmEvent[] _ends = [];
    private LiveAlarmEnd? _lastEnd;
    private (bool Class, bool Behaviour) _resting;
    private bool _isSilenceLast;
    private DateTimeOffset _utc;

    /// <param name="shown">The device's name in messages.</param>
    /// <param name="sources">
    /// One source for each <see cref="CauseKind"/>, in that order. <c>Known</c> is the acknowledgement of a fault that people know.
    /// </param>
    /// <param name="report">Receives each step of each cause.</param>
    public DeviceAlarm(
        ShownName shown,
        (ICauseSource Source, Func<DateTimeOffset?>? Known)[] sources,
        DeviceIncident incident,
        Action<AlarmEvent> report
    )
    {
        _shown = shown;
        _incident = incident;
        Action<AlarmEvent> addStep = _steps.Add;
        _lives = Array.ConvertAll(sources, one => new CauseLife(shown, one.Source, addStep, one.Known));
        _report = report;
    }

    /// <summary>The most important cause, with the others in it; null for none.</summary>
    public LiveAlarm? Present { get; private set; }

    /// <summary>The same for the whole incident. It keeps a limit that has ended during a rest, with its first start.</summary>
    public LiveAlarm? OfIncident { get; private set; }

    /// <inheritdoc cref="Incident.Shown"/>
    public LiveIncident? Incident => _incident.Life.Shown;

    /// <summary>Grows with each change of the alarm or the incident.</summary>
    public int Version { get; private set; }

    /// <summary>All causes in words, without the device's name; empty for none.</summary>
    public string Text => Present is null ? string.Empty : string.Join("; also ", Present.Causes.Select(TextOf));

    /// <summary>The last end of a cause of this alarm, or of the last one, that was no all-clear; otherwise null.</summary>
    public LiveAlarmEnd? LastEnd => HoldsLimit ? LiveAlarmEnd.Resting : _lastEnd;

    /// <summary>True while the incident has a limit whose cause has ended.</summary>
    public bool HoldsLimit => _incident.Limit.Memory is not null && this[CauseKind.Limit] is null;

    /// <summary>The causes that are on.</summary>
    public IEnumerable<LiveAlarm> Causes => _lives.Select(static life => life.Present).OfType<LiveAlarm>();

    /// <summary>The cause of this kind; null if it is not on.</summary>
    public LiveAlarm? this[CauseKind kind] => _lives[(int)kind].Present;

    private (bool, bool) Resting => (IsResting(CauseKind.Class), IsResting(CauseKind.Behaviour));

    /// <summary>True if a cause is on, and its source still finds it.</summary>
    public bool IsFound(CauseKind kind) => _lives[(int)kind] is { Present: not null, Verdict: not Verdict.CannotTell } && !IsResting(kind);

    /// <inheritdoc cref="DeviceIncident.IsResting"/>
    public bool IsResting(CauseKind kind) => _incident.IsResting(kind);

    /// <inheritdoc cref="LiveCause.State"/>
    public string? StateOf(LiveAlarm cause) =>
        (
            cause.Is(CauseKind.Class) ? CauseKind.Class
            : cause.Is(CauseKind.Behaviour) ? CauseKind.Behaviour
            : (CauseKind?)null
        ) switch
        {
            { } kind when IsResting(kind) => LiveCause.Resting,
            { } kind when !IsFound(kind) => LiveCause.Unchecked,
            _ => null,
        };

    /// <summary>Restores the causes of an earlier run, apart from a test. Those of an older agent open an incident.</summary>
    public void Restore(DeviceMemory? memory, DateTimeOffset utc)
    {
        LiveAlarm[] stored = memory?.Alarm is { } alarm ? memory.Causes ?? [alarm] : [];
        for (var kind = CauseKind.State; kind < CauseKind.Test; kind++)
        {
            _lives[(int)kind].Restore(Array.Find(stored, cause => cause.Is(kind)) is { } cause ? cause with { IncidentId = null } : null);
        }

        _utc = utc;
        _isSilenceLast = memory?.Alarm?.Is(CauseKind.Silence) == false;
        Join();
    }

    /// <summary>Asks each source, and begins, changes or ends its cause.</summary>
    /// <param name="lacksOnlyFields">
    /// True if the device sends, but not all fields. What the other fields show is then more important.
    /// </param>
    public void Update(AlarmTime time, bool lacksOnlyFields)
    {
        _utc = time.Utc;
        Version += _incident.Life.TryExpire(_utc) ? 1 : 0;
        var heldLimit = HoldsLimit;
        foreach (var life in _lives)
        {
            life.Update(time);
        }

        if (heldLimit && HoldsLimit && _incident.Limit.TryRelease() is { } released)
        {
            _steps.Add(released);
        }

        var isSilenceLast = lacksOnlyFields && (IsFound(CauseKind.Class) || IsFound(CauseKind.Behaviour));
        var isChanged = _steps.Count > 0 || isSilenceLast != _isSilenceLast;
        if (isChanged || _resting != Resting)
        {
            _isSilenceLast = isSilenceLast;
            Join(isChanged);
        }
    }

    /// <summary>Ends a cause, if it is on.</summary>
    public void End(CauseKind kind, LiveAlarmEnd? why)
    {
        if (this[kind] is not null)
        {
            _lives[(int)kind].End(why);
            Join();
        }
    }

    /// <summary>Ends all causes, and closes the incident.</summary>
    public void Close(LiveAlarmEnd why, DateTimeOffset utc)
    {
        _utc = utc;
        if (OfIncident is null)
        {
            return;
        }

        if (HoldsLimit && _incident.Limit.Release(why) is { } released)
        {
            _steps.Add(released);
        }

        Array.ForEach(_lives, life => life.End(why));
        Join();
    }

    /// <summary>Marks the causes as seen by a person. Returns false if there is none.</summary>
    public bool Acknowledge(LiveNote? note, DateTimeOffset utc)
    {
        if (OfIncident is null)
        {
            return false;
        }

        _steps.Add(new(AlarmStep.Acknowledged, Present ?? OfIncident) { Note = note });
        AcknowledgeAll(utc);
        return true;
    }

    /// <summary>Names the fault of the open incident. Returns true if this call has also acknowledged the incident.</summary>
    /// <param name="isRenamed">True if the cause of a class has taken this name.</param>
    public bool Name(string fault, bool isRenamed, DateTimeOffset utc)
    {
        var taken = OfIncident?.Acknowledged;
        _incident.Life.Name(fault, isRenamed, taken ?? utc);
        AcknowledgeAll(taken ?? utc);
        return taken is null;
    }

    /// <summary>Takes back the name, but not the acknowledgement.</summary>
    public void Unname()
    {
        _incident.Life.Unname();
        Join(isChanged: false);
    }

    /// <summary>Changes the device's name, also in the causes that are on. Null restores its own name.</summary>
    public void Rename(Action<ShownName> change)
    {
        var before = _shown.Text;
        change(_shown);
        Array.ForEach(_lives, life => life.Rename(before));
        _incident.Limit.Change(cause => cause.With(_shown.Text, cause.TextOf(before)));
        Join();
    }

    /// <summary>Removes and returns the last end of each cause since the last call, apart from a limit that rests.</summary>
    public IReadOnlyList<AlarmEvent> TakeEnds()
    {
        var ends = _ends;
        _ends = [];
        return ends;
    }

    private static LiveAlarm Shortened(LiveAlarm cause) =>
        cause.WithPlain(RetainedForm.Cut(cause.Text, LongestOther)) with
        {
            Because = [],
            Id = AlarmPeriod.IdOf(cause),
        };

    private void AcknowledgeAll(DateTimeOffset utc)
    {
        Array.ForEach(_lives, life => life.Acknowledge(utc));
        _incident.Limit.Change(cause => cause with { Acknowledged = utc });
        Join();
    }

    // A rest alone leaves the alarm as it is, so that it is not published again.
    private void Join(bool isChanged = true)
    {
        if (_steps.FindIndex(static step => step.Step == AlarmStep.Ended && step.Cause.Is(CauseKind.Limit)) is >= 0 and var at)
        {
            _steps[at] = _steps[at] with { End = _incident.Limit.End(_steps[at].End) };
        }

        _incident.Follow(this, _utc);
        var whole = Ordered(_lives.Select((life, kind) => kind == (int)CauseKind.Limit ? _incident.Limit.Memory?.Cause : life.Present));
        var wasOpen = _incident.Life.Open is not null;
        FollowIncident(whole.FindAll(static cause => !cause.Is(CauseKind.Test)));
        if (isChanged)
        {
            var isNew = whole.Count > 0 && whole.Count == _steps.Count(static step => step.Step == AlarmStep.Began);
            _lastEnd = isNew ? null : _lastEnd;
            Present = Joined(Ordered(Causes));
            OfIncident = _incident.Limit.Memory is { HasRested: true } ? Joined(whole) : Present;
        }

        _resting = Resting;
        Version++;
        _steps.ForEach(step => Report(step with { Incident = wasOpen ? Incident : _incident.Life.Open }));
        _steps.Clear();
    }

    private void FollowIncident(List<LiveAlarm> causes)
    {
        var isResting = Enum.GetValues<CauseKind>().All(kind => kind == CauseKind.Test || this[kind] is null || IsResting(kind));
        if (causes.Count == 0)
        {
            _incident.Life.Close(isNormal: _steps.TrueForAll(static step => step.End is null), _utc);
        }
        else if (_incident.Life.Follow(causes, isResting))
        {
            _steps.Add(new(AlarmStep.Rested, causes[0]));
        }
    }

    private List<LiveAlarm> Ordered(IEnumerable<LiveAlarm?> causes) =>
        [.. causes.OfType<LiveAlarm>().OrderBy(cause => cause.Is(CauseKind.Test) || (_isSilenceLast && cause.Is(CauseKind.Silence)))];

    private LiveAlarm? Joined(List<LiveAlarm> causes) =>
        causes switch
        {
            [] => null,
            [var only] => only with { IncidentId = only.Is(CauseKind.Test) ? null : Incident?.Id },
            [var first, .. var others] => first with
            {
                IncidentId = Incident?.Id,
                Others = others.ConvertAll(Shortened),
                Acknowledged = LiveAlarm.AcknowledgementOf(causes.FindAll(static cause => !cause.Is(CauseKind.Test))),
            },
        };

    private void Report(AlarmEvent step)
    {
        if (step.Step is AlarmStep.Ended or AlarmStep.Released && step.End != LiveAlarmEnd.Resting)
        {
            _ends = [.. _ends.Where(other => other.Cause.Kind != step.Cause.Kind), step];
            _lastEnd = step.End ?? _lastEnd;
        }

        _report(step);
    }

    private string TextOf(LiveAlarm cause) =>
        StateOf(cause) switch
        {
            LiveCause.Resting => $"{cause.TextOf(_shown.Text).Timeless} (rests until it is checked in the mode in which it began)",
            LiveCause.Unchecked => $"{cause.TextOf(_shown.Text)} (cannot be checked at present)",
            _ => $"{cause.TextOf(_shown.Text)}",
        };
}
