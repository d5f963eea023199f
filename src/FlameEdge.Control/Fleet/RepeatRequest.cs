namespace FlameEdge.Control.Fleet;

/// <summary>A controller's request for an agent's life sign, birth and state.</summary>
internal static class RepeatRequest
{
    /// <summary>The reason of a worker that needs its task again.</summary>
    public const string TaskReason = "reading its task again after a silence of the broker";

    public static ReadOnlyMemory<byte> Json { get; } = """{"ask":"repeat"}"""u8.ToArray();
}
