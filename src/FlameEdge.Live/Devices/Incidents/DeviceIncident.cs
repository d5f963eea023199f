using FlameEdge.Live.Devices.Alarms;
using FlameEdge.Live.Devices.Anomalies;

namespace FlameEdge.Live.Devices.Incidents;

/// <summary>The incident of one device, with the modes in which its causes began. Not thread-safe.</summary>
internal sealed class DeviceIncident
{
    private readonly DetectorEnsemble _detectors;
    private float[] _window;
    private TimeSpan? _windowAt;

    /// <param name="shown">The device's name in messages.</param>
    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    public DeviceIncident(
        MonitorRules terms,
        ShownName shown,
        DetectorEnsemble detectors,
        StateWatch states,
        LimitWatch limits,
        DeviceMemory? memory
    )
    {
        // The values of a stored window have other places after a change of the fields.
        var hasSameValues = memory?.Usual?.Values?.SequenceEqual(terms.Values) != false;
        _window =
            hasSameValues && memory?.Unusual?.Window is { } last && last.Length >= terms.Values.Count ? last[..terms.Values.Count] : [];
        _detectors = detectors;
        Life = new(terms, shown, memory?.Incident);
        Limit = new(terms, detectors, limits, ModeOf(memory?.LimitMode), memory?.IncidentLimit);
        Class = ModeOf(memory?.ClassMode);
        Behaviour = ModeOf(memory?.BehaviourMode);

        AlarmMode ModeOf(ModeMark? mark) => new(detectors, states, hasSameValues || mark is null ? mark : mark with { Window = [] });
    }

    public Incident Life { get; }

    public IncidentLimit Limit { get; }

    public AlarmMode Class { get; }

    public AlarmMode Behaviour { get; }

    /// <summary>True if a resting cause may be in the last window. Such a window is not usual.</summary>
    public bool IsInDoubt => Class is { IsResting: true, IsAway: false } || Behaviour is { IsResting: true, IsAway: false };

    /// <summary>True if the cause of this kind is on, although its source does not find it.</summary>
    public bool IsResting(CauseKind kind) =>
        (kind == CauseKind.Class && Class.IsResting) || (kind == CauseKind.Behaviour && Behaviour.IsResting);

    /// <summary>Counts the time of a window.</summary>
    /// <param name="passed">The time since the window before.</param>
    public void Take(float[] window, TimeSpan passed)
    {
        _window = window;
        _windowAt = null;
        passed = passed < TimeSpan.Zero ? TimeSpan.Zero : passed;
        Limit.Take(window, passed);
        Class.Take(window, passed);
        Behaviour.Take(window, passed);
    }

    /// <summary>Notes whether the machine stands without sending.</summary>
    /// <param name="seen">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public void Tick(TimeSpan seen, bool isSilent)
    {
        _windowAt ??= seen;
        Class.IsStanding = Behaviour.IsStanding = !isSilent && seen - _windowAt > AlarmMode.GapOf(_detectors.Step);
    }

    /// <summary>The time until the machine counts as standing if no window comes.</summary>
    public TimeSpan UntilStanding(TimeSpan seen) =>
        AlarmMode.GapOf(_detectors.Step) - (seen - _windowAt) is { Ticks: >= 0 } left ? left : TimeSpan.MaxValue;

    /// <summary>Notes the mode of each new cause, and forgets that of each ended one.</summary>
    public void Follow(DeviceAlarm alarm, DateTimeOffset utc)
    {
        Follow(Class, alarm[CauseKind.Class]);
        Follow(Behaviour, alarm[CauseKind.Behaviour]);
        if (alarm[CauseKind.Limit] is { } limit)
        {
            Limit.Follow(limit, _window, utc);
        }
    }

    /// <summary>Adds the incident to a device's stored state.</summary>
    public DeviceMemory Save(DeviceMemory memory) =>
        memory with
        {
            Incident = Life.Memory,
            IncidentLimit = Limit.Memory,
            LimitMode = Limit.Mode.Mark,
            ClassMode = Class.Mark,
            BehaviourMode = Behaviour.Mark,
        };

    private void Follow(AlarmMode mode, LiveAlarm? cause)
    {
        if (cause is null)
        {
            mode.Clear();
        }
        else if (mode.Mark is null)
        {
            mode.Begin(_window);
        }
    }
}
