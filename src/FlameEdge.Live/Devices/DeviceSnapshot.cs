using FlameEdge.Live.Devices.Alarms;

namespace FlameEdge.Live.Devices;

/// <summary>The state of a device that a replay reads after a turn.</summary>
/// <param name="Unusual">The value of <c>unusual</c> in its state.</param>
/// <param name="Causes">The causes of its alarm that are found at present, or rest.</param>
/// <param name="Ends">The ends of causes since the last snapshot.</param>
internal readonly record struct DeviceSnapshot(double? Unusual, LiveAlarm[] Causes, IReadOnlyList<AlarmEvent> Ends)
{
    /// <summary>The open incident; null for none.</summary>
    public LiveIncident? Incident { get; init; }

    /// <inheritdoc cref="FalseAlarms.FalseAlarmWatch.Cover"/>
    public string? Cover { get; init; }

    /// <summary>The device's topic level.</summary>
    public string? Level { get; init; }

    /// <inheritdoc cref="AlarmPeriods.Behaviour"/>
    public AlarmPeriod? Period { get; init; }

    /// <summary>True while the cause for unusual behaviour rests.</summary>
    public bool IsResting { get; init; }

    /// <summary>True while unusual behaviour is found.</summary>
    public bool IsUnusual => !IsResting && Array.Exists(Causes, static cause => cause.Is(CauseKind.Behaviour));

    public static DeviceSnapshot Take(WatchedDevice device) =>
        new(device.Status.Score, device.Alarm is null ? [] : CausesOf(device.Causes), device.Causes.TakeEnds())
        {
            Incident = device.Causes.Incident is { IsOpen: true } open ? open : null,
            Cover = device.Sources.FalseAlarms.Cover,
            Level = device.Level,
            Period = device.Targets.Behaviour,
            IsResting = device.Causes.IsResting(CauseKind.Behaviour),
        };

    private static LiveAlarm[] CausesOf(DeviceAlarm alarm)
    {
        LiveAlarm[] causes = [];
        for (var kind = CauseKind.State; kind <= CauseKind.Test; kind++)
        {
            if (alarm[kind] is { } cause && (alarm.IsFound(kind) || alarm.IsResting(kind)))
            {
                causes = [.. causes, cause];
            }
        }

        return causes;
    }
}
