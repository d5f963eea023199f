using FlameEdge.Channels;
using FlameEdge.Live.Journal;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The causes of a device's alarm, and their life cycle. No cause replaces another, and each end has its reason.</summary>
/// <param name="shown">The device's name in messages.</param>
/// <param name="sources">One source for each <see cref="CauseKind"/>, in that order.</param>
internal sealed class DeviceAlarm(ShownName shown, ICauseSource[] sources, DeviceJournal journal)
{
    // The texts of all causes must fit one retained message.
    private const int LongestOther = 200;

    private readonly LiveAlarm?[] _causes = new LiveAlarm?[sources.Length];
    private readonly Verdict[] _verdicts = new Verdict[sources.Length];
    private EndedCause[] _ended = [];
    private bool _isSilenceLast;

    /// <summary>The most important cause, with the others in it; null for none.</summary>
    public LiveAlarm? Present { get; private set; }

    /// <summary>All causes in words, without the device's name; empty for none.</summary>
    public string Text => Present is null ? string.Empty : string.Join("; also ", Present.Causes.Select(TextOf));

    /// <summary>The last end of a cause of this alarm, or of the last one, that was no all-clear; otherwise null.</summary>
    public LiveAlarmEnd? LastEnd { get; private set; }

    /// <summary>The causes that are on.</summary>
    public IEnumerable<LiveAlarm> Causes => _causes.OfType<LiveAlarm>();

    /// <summary>The cause of this kind; null if it is not on.</summary>
    public LiveAlarm? this[CauseKind kind] => _causes[(int)kind];

    /// <summary>True if a cause is on, and its source still finds it.</summary>
    public bool IsFound(CauseKind kind) => this[kind] is not null && _verdicts[(int)kind] != Verdict.CannotTell;

    /// <summary>Restores the causes of an earlier run, apart from a test.</summary>
    public void Restore(DeviceMemory? memory)
    {
        LiveAlarm[] stored = memory?.Alarm is { } alarm ? memory.Causes ?? [alarm] : [];
        for (var kind = CauseKind.State; kind < CauseKind.Test; kind++)
        {
            _causes[(int)kind] = Array.Find(stored, cause => cause.Is(kind));
        }

        _isSilenceLast = memory?.Alarm?.Is(CauseKind.Silence) == false;
        Join();
    }

    /// <summary>Asks each source, and begins, changes or ends its cause.</summary>
    /// <param name="lacksOnlyFields">
    /// True if the device sends, but not all fields. What the other fields show is then more important.
    /// </param>
    public void Update(AlarmTime time, bool lacksOnlyFields)
    {
        var isChanged = false;
        for (var kind = 0; kind < sources.Length; kind++)
        {
            var before = _causes[kind];
            _verdicts[kind] = sources[kind].Look(before, time);
            if (_verdicts[kind] == Verdict.Present)
            {
                _causes[kind] = Follow(before, sources[kind].Describe(before, time));
            }
            else if (_verdicts[kind] == Verdict.Absent && before is not null)
            {
                End((CauseKind)kind, sources[kind].End(before, time));
            }

            isChanged |= !ReferenceEquals(before, _causes[kind]);
        }

        var isSilenceLast = lacksOnlyFields && (IsFound(CauseKind.Class) || IsFound(CauseKind.Behaviour));
        if (isChanged || isSilenceLast != _isSilenceLast)
        {
            _isSilenceLast = isSilenceLast;
            Join();
        }
    }

    /// <summary>Ends a cause, if it is on.</summary>
    public void End(CauseKind kind, LiveAlarmEnd? why)
    {
        if (this[kind] is { } cause)
        {
            _causes[(int)kind] = null;
            _ended = [.. _ended.Where(other => !other.Cause.Is(kind)), new(cause, why)];
            LastEnd = why ?? LastEnd;
            journal.End(cause with { Text = LevelAcceptance.WithoutNotice(cause.Text) }, why);
            Join();
        }
    }

    /// <summary>Marks the causes that are on as seen by a person. Returns false if there is none.</summary>
    public bool Acknowledge(LiveNote? note, DateTimeOffset utc)
    {
        if (Present is null)
        {
            return false;
        }

        journal.Acknowledge(Present, note);
        for (var kind = 0; kind < _causes.Length; kind++)
        {
            _causes[kind] = _causes[kind] is { } cause ? cause with { Acknowledged = utc } : null;
        }

        Join();
        return true;
    }

    /// <summary>Changes the device's name, also in the causes that are on. Null restores its own name.</summary>
    public void Rename(string? name)
    {
        var before = shown.Text;
        shown.Given = name;
        journal.Rename(shown.Text);
        for (var kind = 0; kind < _causes.Length; kind++)
        {
            _causes[kind] = _causes[kind] is { } cause ? cause with { Text = $"{shown.Text}: {cause.TextWithout(before)}" } : null;
        }

        Join();
    }

    /// <summary>Ends all causes for a pause.</summary>
    public void Pause()
    {
        for (var kind = CauseKind.State; kind <= CauseKind.Test; kind++)
        {
            End(kind, LiveAlarmEnd.Paused);
        }
    }

    /// <summary>Removes and returns the causes that have ended since the last call.</summary>
    public IReadOnlyList<EndedCause> TakeEnded()
    {
        var ended = _ended;
        _ended = [];
        return ended;
    }

    private static LiveAlarm Shortened(LiveAlarm cause) =>
        cause with
        {
            Text = RetainedForm.Cut(cause.Text, LongestOther) ?? string.Empty,
            Because = [],
            Id = AlarmPeriod.IdOf(cause),
        };

    // A cause that grows needs a new acknowledgement. The checks of unusual behaviour come and go during one fault, also beside its class.
    private LiveAlarm Follow(LiveAlarm? before, LiveAlarm cause)
    {
        if (ReferenceEquals(before, cause))
        {
            return cause;
        }

        journal.Alarm(before, cause with { Text = LevelAcceptance.WithoutNotice(cause.Text) });
        var same =
            cause.Is(CauseKind.Behaviour) ? before ?? this[CauseKind.Class]
            : before is not null && !cause.IsWorseThan(before) ? before
            : null;
        return cause with { Acknowledged = same?.Acknowledged };
    }

    private void Join()
    {
        var causes = Causes.OrderBy(cause => cause.Is(CauseKind.Test) || (_isSilenceLast && cause.Is(CauseKind.Silence))).ToList();
        if (Present is null && causes.Count > 0)
        {
            LastEnd = null;
        }

        Present =
            causes.Count > 1
                ? causes[0] with
                {
                    Others = [.. causes.Skip(1).Select(Shortened)],
                    Acknowledged = LiveAlarm.AcknowledgementOf(causes.FindAll(static cause => !cause.Is(CauseKind.Test))),
                }
                : causes.FirstOrDefault();
    }

    private string TextOf(LiveAlarm cause)
    {
        var isUnchecked =
            (cause.Is(CauseKind.Class) && !IsFound(CauseKind.Class)) || (cause.Is(CauseKind.Behaviour) && !IsFound(CauseKind.Behaviour));
        return cause.TextWithout(shown.Text) + (isUnchecked ? " (cannot be checked at present)" : string.Empty);
    }
}
