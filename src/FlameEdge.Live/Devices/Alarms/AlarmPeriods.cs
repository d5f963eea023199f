using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The periods of a device's last alarms for a class and for unusual behaviour. People's answers refer to them.</summary>
internal sealed class AlarmPeriods(DeviceAlarm alarm)
{
    private AlarmPeriod? _ofClass;
    private AlarmPeriod? _ofBehaviour;
    private (bool Class, bool Behaviour) _resting;

    /// <summary>The period that an answer without an id refers to; null without such an alarm.</summary>
    public AlarmPeriod? Present => alarm[CauseKind.Class] is null ? Behaviour : _ofClass;

    /// <summary>The period of the unusual behaviour that is on; otherwise null.</summary>
    public AlarmPeriod? Behaviour => alarm[CauseKind.Behaviour] is null ? null : _ofBehaviour;

    /// <summary>The period with this id, also after its alarm has ended; null for none.</summary>
    public AlarmPeriod? Find(string id) => Array.Find([_ofClass, _ofBehaviour], period => period?.Id == id);

    /// <summary>True if the answer overlaps one of the periods.</summary>
    public bool Overlaps(GivenAnswer answer) => _ofClass?.Overlaps(answer) == true || _ofBehaviour?.Overlaps(answer) == true;

    /// <summary>Begins a period for each new cause, and again after a rest. An answer must not label the windows of another mode.</summary>
    /// <param name="name">The class of the alarm.</param>
    /// <param name="startOf">Gives the time of the first window that showed a cause.</param>
    public void Update(string? name, DateTimeOffset utc, Func<LiveAlarm, DateTimeOffset> startOf)
    {
        _ofClass = Next(_ofClass, CauseKind.Class, name, _resting.Class);
        _ofBehaviour = Next(_ofBehaviour, CauseKind.Behaviour, null, _resting.Behaviour);
        _resting = (alarm.IsResting(CauseKind.Class), alarm.IsResting(CauseKind.Behaviour));

        AlarmPeriod? Next(AlarmPeriod? last, CauseKind kind, string? named, bool wasResting) =>
            alarm[kind] is { } cause && AlarmPeriod.IdOf(cause) is { } id && (id != last?.Id || (wasResting && !alarm.IsResting(kind)))
                ? new(id, startOf(cause), utc) { Class = named, IsOfClass = kind == CauseKind.Class }
                : last;
    }

    /// <summary>Extends each period whose cause the newest window shows.</summary>
    public void NoteWindow(bool showsClass, bool isUnusual, DateTimeOffset utc)
    {
        if (showsClass && alarm[CauseKind.Class] is not null && !_resting.Class && _ofClass is { } named)
        {
            _ofClass = named with { To = utc };
        }

        if (isUnusual && !_resting.Behaviour && Behaviour is { } unusual)
        {
            _ofBehaviour = unusual with { To = utc };
        }
    }

    /// <summary>The class of the last alarm, if an answer is about that time and is the first to contradict it; otherwise null.</summary>
    public string? Contradict(GivenAnswer answer)
    {
        var isOther = answer.IsUsual == true || (answer.Class is not null && answer.Class != _ofClass?.Class);
        if (!isOther || _ofClass is not { Class: { } name } || !_ofClass.Overlaps(answer))
        {
            return null;
        }

        _ofClass = _ofClass with { Class = null };
        return name;
    }
}
