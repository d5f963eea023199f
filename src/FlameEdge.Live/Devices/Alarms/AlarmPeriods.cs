using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The periods of a device's last alarms for a class and for unusual behaviour. People's answers refer to them.</summary>
internal sealed class AlarmPeriods(DeviceAlarm alarm, TimeSpan raiseAfter)
{
    private AlarmPeriod? _ofClass;
    private AlarmPeriod? _ofBehaviour;

    /// <summary>The period that an answer without an id refers to; null without such an alarm.</summary>
    public AlarmPeriod? Present => alarm[CauseKind.Class] is null ? Behaviour : _ofClass;

    /// <summary>The period of the unusual behaviour that is on; otherwise null.</summary>
    public AlarmPeriod? Behaviour => alarm[CauseKind.Behaviour] is null ? null : _ofBehaviour;

    /// <summary>The period with this id, also after its alarm has ended; null for none.</summary>
    public AlarmPeriod? Find(string id) => Array.Find([_ofClass, _ofBehaviour], period => period?.Id == id);

    /// <summary>True if the answer overlaps one of the periods.</summary>
    public bool Overlaps(GivenAnswer answer) => _ofClass?.Overlaps(answer) == true || _ofBehaviour?.Overlaps(answer) == true;

    /// <summary>Begins a period for each new cause.</summary>
    /// <param name="name">The class of the alarm.</param>
    /// <param name="startOf">
    /// Moves a period's start to the window that was the newest then. On a slow sensor only that shows the cause.
    /// </param>
    public void Update(string? name, DateTimeOffset utc, Func<DateTimeOffset, DateTimeOffset> startOf)
    {
        _ofClass = Next(_ofClass, alarm[CauseKind.Class], name);
        _ofBehaviour = Next(_ofBehaviour, alarm[CauseKind.Behaviour], null);

        AlarmPeriod? Next(AlarmPeriod? last, LiveAlarm? cause, string? named) =>
            AlarmPeriod.Of(cause, named, raiseAfter, utc) is { } next && next.Id != last?.Id
                ? next with
                {
                    From = startOf(next.From),
                }
                : last;
    }

    /// <summary>Extends each period whose cause the newest window shows.</summary>
    public void NoteWindow(bool showsClass, bool isUnusual, DateTimeOffset utc)
    {
        if (showsClass && alarm[CauseKind.Class] is not null && _ofClass is { } named)
        {
            _ofClass = named with { To = utc };
        }

        if (isUnusual && Behaviour is { } unusual)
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
