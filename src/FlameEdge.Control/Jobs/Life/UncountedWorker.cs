namespace FlameEdge.Control.Jobs.Life;

/// <summary>A worker in a round's report whose update is not in the model.</summary>
/// <param name="Verdict">The worker's verdict. It is a text, because a newer agent may know more verdicts.</param>
internal sealed record UncountedWorker(string? Verdict = null);
