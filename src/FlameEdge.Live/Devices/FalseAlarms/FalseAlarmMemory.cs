namespace FlameEdge.Live.Devices.FalseAlarms;

/// <summary>The stored state of <see cref="FalseAlarmWatch"/>.</summary>
/// <param name="Answered">The false alarms, in the order of their answers.</param>
/// <param name="Recent">The last episodes, which people may still answer.</param>
/// <param name="IsOpen">True if the last of those goes on.</param>
/// <param name="Cover">The words for the present episode while it is covered; otherwise null.</param>
internal sealed record FalseAlarmMemory(Episode[] Answered, Episode[] Recent, bool IsOpen, string? Cover);
