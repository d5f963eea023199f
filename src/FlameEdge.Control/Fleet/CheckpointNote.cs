namespace FlameEdge.Control.Fleet;

/// <summary>A top aggregator has saved a round. The controller can fetch the checkpoint.</summary>
/// <param name="Worker">The aggregator.</param>
/// <param name="Hash">SHA-256 of the checkpoint.</param>
/// <param name="Round">The last round in it; 0 for the first model.</param>
/// <param name="Run">Name of the run. It stays the same after a restart.</param>
public sealed record CheckpointNote(string Worker, string Hash, int Round, string Run)
{
    /// <summary>The generation of the job, in an offer to the controller; otherwise null.</summary>
    public string? Generation { get; init; }

    internal bool IsValid() => Round >= 0 && Hash.Length == 64 && Hash.All(char.IsAsciiHexDigitLower);
}
