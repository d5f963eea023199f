namespace FlameEdge.Telemetry;

/// <summary>What the history needs to know of a window's readings.</summary>
/// <param name="Seconds">The time of the last reading by the device's clock, in seconds since 1970; null if it has none.</param>
/// <param name="Ends">The least and the greatest reading behind each mean, with the mean's place in the window; null for none.</param>
/// <param name="IsLate">True if the device has newer windows already.</param>
internal readonly record struct WindowOrigin(double? Seconds, (int Place, float Low, float High)[]? Ends, bool IsLate);
