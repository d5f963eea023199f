namespace FlameEdge.Live.Devices.Alarms;

/// <summary>The time of a turn on the three clocks of a device.</summary>
/// <param name="Now">The monitor's clock.</param>
/// <param name="Seen">The clock of <see cref="DeviceClock.Seen"/>.</param>
/// <param name="Utc">The date.</param>
internal readonly record struct AlarmTime(TimeSpan Now, TimeSpan Seen, DateTimeOffset Utc);
