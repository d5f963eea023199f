using FlameEdge.Live.Devices.Alarms;

namespace FlameEdge.Live.Devices;

/// <summary>The state of a device that a replay reads after a turn.</summary>
/// <param name="Unusual">The value of <c>unusual</c> in its state.</param>
/// <param name="Causes">The causes of its alarm that are found at present.</param>
/// <param name="Ended">The causes that have ended since the last snapshot.</param>
/// <param name="UntilDue">The time until its next fit, its limit of silence or a change of its alarm, whichever comes first.</param>
internal readonly record struct DeviceSnapshot(double? Unusual, LiveAlarm[] Causes, IReadOnlyList<EndedCause> Ended, TimeSpan UntilDue)
{
    public static DeviceSnapshot Take(WatchedDevice device, TimeSpan now, DateTimeOffset utc) =>
        new(
            device.State(now, utc).Unusual,
            device.Alarm is null ? [] : FoundIn(device.Causes),
            device.Causes.TakeEnded(),
            device.UntilDue(now)
        );

    private static LiveAlarm[] FoundIn(DeviceAlarm alarm) =>
        [.. Enum.GetValues<CauseKind>().Where(alarm.IsFound).Select(kind => alarm[kind]).OfType<LiveAlarm>()];
}
