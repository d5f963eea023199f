namespace FlameEdge.Telemetry.Finding;

/// <summary>A topic, device or field that is in no proposed dataset.</summary>
/// <param name="What">Its name, as it came from the broker.</param>
/// <param name="Why">The reason in a few words. Items with the same cause have the same text.</param>
internal sealed record LeftOut(string What, string Why);
