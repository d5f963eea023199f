namespace FlameEdge.Live.Notifying;

/// <summary>An alarm that ended while its message waited for the device's limit.</summary>
internal sealed record MissedAlarm(LiveAlarm Alarm, TimeSpan Lasted);
