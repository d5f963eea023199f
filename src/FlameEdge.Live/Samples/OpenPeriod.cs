namespace FlameEdge.Live.Samples;

/// <summary>The time that a device's present alarm or open question is about.</summary>
/// <param name="Level">The device as a topic level.</param>
/// <param name="Id">Stays the same for a question, and for all alarms of one kind within an incident.</param>
/// <param name="From">The first window that showed the cause.</param>
/// <param name="To">The last such window so far.</param>
internal sealed record OpenPeriod(string Level, string Id, DateTimeOffset From, DateTimeOffset To);
