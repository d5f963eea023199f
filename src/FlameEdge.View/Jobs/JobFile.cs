namespace FlameEdge.View.Jobs;

/// <summary>A job file that people submit.</summary>
/// <param name="File">The file's name, for error messages.</param>
/// <param name="Text">The file's content.</param>
internal sealed record JobFile(string? File, string? Text);
