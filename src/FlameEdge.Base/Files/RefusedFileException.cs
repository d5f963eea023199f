namespace FlameEdge.Files;

/// <summary>A file that a <see cref="DataFolder"/> does not open. The message holds no path, so that it may be sent to others.</summary>
internal sealed class RefusedFileException(string message) : IOException(message);
