namespace FlameEdge.View.Jobs;

/// <summary>A command for a job, as the page sends it.</summary>
/// <param name="Name">The job.</param>
/// <param name="Command">A <see cref="JobCommand"/>, such as <c>pause</c>.</param>
internal sealed record JobRequest(string? Name, string? Command);
