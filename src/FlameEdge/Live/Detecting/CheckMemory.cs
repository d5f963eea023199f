namespace FlameEdge.Live.Detecting;

/// <summary>A check that was on, or about to go on, when an agent stopped.</summary>
/// <param name="Check">Its name.</param>
/// <param name="Held">For how long.</param>
internal sealed record CheckMemory(string Check, HeldMemory Held);
