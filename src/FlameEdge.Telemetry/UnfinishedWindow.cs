namespace FlameEdge.Telemetry;

/// <summary>What the history keeps of readings that a silence, a gap or a stop has left without a window.</summary>
/// <param name="Fields">The figures of each field, with the place of its mean in a window.</param>
/// <param name="Seconds">The time of the last reading by the device's clock, in seconds since 1970; null if it has none.</param>
/// <param name="Age">The time since that reading arrived.</param>
internal readonly record struct UnfinishedWindow((int Place, float Low, float Mean, float High)[] Fields, double? Seconds, TimeSpan Age);
