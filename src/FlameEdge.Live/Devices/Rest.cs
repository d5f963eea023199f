namespace FlameEdge.Live.Devices;

/// <summary>A pause beyond the limit for silence that ended by itself.</summary>
/// <param name="From">The time of the last value before it.</param>
/// <param name="Seconds">Its length.</param>
/// <param name="IsSending">True if messages without values came during it.</param>
internal sealed record Rest(DateTimeOffset From, double Seconds, bool IsSending);
