namespace FlameEdge.Live.Devices.Alarms;

/// <summary>Alarms for unusual behaviour of the same values, which count together for <c>acceptAfter</c>.</summary>
/// <param name="Values">The values that the first alarm named.</param>
/// <param name="From">When the first cause began.</param>
/// <param name="To">When a cause was last present.</param>
/// <param name="Seconds">For how long the causes were present.</param>
/// <param name="IsFault">True if people have called one of them a fault, or unusual.</param>
internal sealed record UnusualSeries(string[] Values, DateTimeOffset From, DateTimeOffset To, double Seconds, bool IsFault = false);
