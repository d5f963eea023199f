namespace FlameEdge.Live.Playing.Scoring;

/// <summary>A period in which a device had a fault.</summary>
/// <param name="Device">The device's name.</param>
/// <param name="From">Its first moment.</param>
/// <param name="To">Its last moment.</param>
/// <param name="What">A description of the fault; empty if it is not known.</param>
internal sealed record KnownFault(string Device, DateTimeOffset From, DateTimeOffset To, string What = "");
