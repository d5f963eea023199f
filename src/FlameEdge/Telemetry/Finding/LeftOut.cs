namespace FlameEdge.Telemetry.Finding;

/// <summary>A topic, device or field that is in no proposed dataset.</summary>
/// <param name="What">Its name, as it came from the broker.</param>
/// <param name="Why">The reason in a few words, the same for all of its kind.</param>
internal sealed record LeftOut(string What, string Why);
