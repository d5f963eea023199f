namespace FlameEdge.Live.Playing;

/// <summary>Unusual behaviour in a recording that has raised no alarm, because it was like an answered one.</summary>
/// <param name="Device">The device's name.</param>
/// <param name="Text">Names the false alarm, and what was unusual.</param>
internal sealed record CoveredAlarm(string Device, DateTimeOffset From, DateTimeOffset To, string Text);
