namespace FlameEdge.Live.Devices.Alarms;

/// <summary>A cause that has ended.</summary>
/// <param name="Cause">The cause as it was last shown.</param>
/// <param name="Why">The reason; null if the device was checked and found normal.</param>
internal sealed record EndedCause(LiveAlarm Cause, LiveAlarmEnd? Why);
