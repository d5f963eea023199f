namespace FlameEdge.Running;

/// <summary>What a folder records about the run that it holds.</summary>
/// <param name="Fingerprint">The <see cref="Hosting.JobFingerprint"/> of its job.</param>
/// <param name="Description">The description of its data, as it is stored; null if it has none yet.</param>
/// <param name="Job">Its job; null if release 0.6.0 or an earlier one began it, or if a program built the job itself.</param>
internal sealed record StoredRun(string? Fingerprint, byte[]? Description, StoredJob? Job);
