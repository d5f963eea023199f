using FlameEdge.Live.Devices.Incidents;

namespace FlameEdge.Live.Devices.Alarms;

/// <summary>What <see cref="AlarmPolicy"/> needs to know about an alarm for unusual behaviour that has begun.</summary>
/// <param name="IsResting">True if the last action was <see cref="AlarmAction.Rest"/>.</param>
/// <param name="HasStayed">True if the value that raised the alarm is still at that level.</param>
internal readonly record struct OpenAlarm(ModeMatch Mode, Recovery Recovery, bool IsResting = false, bool HasStayed = false);
