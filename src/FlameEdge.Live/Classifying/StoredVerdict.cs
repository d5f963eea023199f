namespace FlameEdge.Live.Classifying;

/// <summary>The stored form of a <see cref="LiveVerdict"/>.</summary>
/// <param name="Hash">The SHA-256 of the model's file.</param>
internal sealed record StoredVerdict(string Hash, bool Accepts, int Windows, string? Why);
