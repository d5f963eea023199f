namespace FlameEdge.Live.Devices;

/// <summary>The state of a device that a replay reads after a turn.</summary>
/// <param name="Unusual">The value of <c>unusual</c> in its state.</param>
/// <param name="Alarm">The device's own alarm, even while the alarm of all devices replaces it.</param>
/// <param name="UntilDue">The time until its next fit, its limit of silence or the change of a check, whichever comes first.</param>
internal readonly record struct DeviceSnapshot(double? Unusual, LiveAlarm? Alarm, TimeSpan UntilDue);
