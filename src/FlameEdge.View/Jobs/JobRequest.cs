namespace FlameEdge.View.Jobs;

/// <summary>A command for a job, as the page sends it.</summary>
/// <param name="Name">The job.</param>
/// <param name="Command">A <see cref="JobCommand"/>, such as <c>pause</c>, or <c>withdraw</c>.</param>
/// <param name="Versions">The names of the versions to withdraw. A repeated request therefore withdraws no further one.</param>
internal sealed record JobRequest(string? Name, string? Command, IReadOnlyList<string>? Versions = null);
