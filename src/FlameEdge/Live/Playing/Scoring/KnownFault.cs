namespace FlameEdge.Live.Playing.Scoring;

/// <summary>A time in which something was wrong with a device.</summary>
/// <param name="Device">The device's name.</param>
/// <param name="From">Its first moment.</param>
/// <param name="To">Its last moment.</param>
/// <param name="What">What it was; empty if that is not known.</param>
internal sealed record KnownFault(string Device, DateTimeOffset From, DateTimeOffset To, string What = "");
