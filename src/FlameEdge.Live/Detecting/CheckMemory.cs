namespace FlameEdge.Live.Detecting;

/// <summary>A check that was on, or about to go on, when an agent stopped.</summary>
/// <param name="Check">The check's name.</param>
/// <param name="Held">How long the check had been on, or about to change.</param>
internal sealed record CheckMemory(string Check, HeldMemory Held);
