namespace FlameEdge.Control.Jobs.Results;

/// <summary>The versions that monitors may still have of a deleted job.</summary>
internal sealed record DeletedJob(string Job, List<string> Versions);
