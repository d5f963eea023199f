namespace FlameEdge.Mqtt.Sensors;

/// <summary>A time in which the agent had no connection for its sensors.</summary>
/// <param name="Length">The time since the broker's last byte; null after a start.</param>
/// <param name="IsKept">True if the broker has kept the session.</param>
internal readonly record struct SensorGap(TimeSpan? Length, bool IsKept);
