using FlameEdge.Channels;

namespace FlameEdge.Control.Fleet;

/// <summary>A controller's request for an agent's life sign, birth and state.</summary>
internal static class RepeatRequest
{
    /// <summary>The reason of a worker that needs its task again. Released agents report the same words.</summary>
    public const string TaskReason = "reading its task again after a silence of the broker";

    public static ReadOnlyMemory<byte> Json { get; } = """{"ask":"repeat"}"""u8.ToArray();

    /// <summary>True for the request of a controller of 0.4.0, which sends it on the agent's own topics.</summary>
    public static bool Is(Bulletin notice) =>
        notice.Topic.Kind is BulletinKind.Alive or BulletinKind.Birth && notice.Json.Span.SequenceEqual(Json.Span);
}
