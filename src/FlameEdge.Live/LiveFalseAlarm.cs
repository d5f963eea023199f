namespace FlameEdge.Live;

/// <summary>An alarm that people have called false. Unusual behaviour like it raises no alarm on this device.</summary>
/// <param name="Id">The command <c>unlearn</c> takes it back by this id.</param>
/// <param name="Time">When the alarm began.</param>
/// <param name="Until">When the agent forgets it.</param>
/// <param name="Text">What it covers, in words.</param>
public sealed record LiveFalseAlarm(string Id, DateTimeOffset Time, DateTimeOffset Until, string Text);
