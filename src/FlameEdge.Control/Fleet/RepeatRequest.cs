using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Control.Fleet;

/// <summary>A controller's request for an agent's life sign and birth. Released agents answer it as they do any foreign text.</summary>
internal static class RepeatRequest
{
    /// <summary>The reason of a worker that needs its task again. Released agents report the same words.</summary>
    public const string TaskReason = "reading its task again after a silence of the broker";

    private static readonly byte[] s_json = """{"ask":"repeat"}"""u8.ToArray();

    public static Bulletin For(AgentId agent, BulletinKind kind) => new(BulletinTopic.OfFleet(agent, kind), s_json);

    public static bool Is(Bulletin notice) =>
        notice.Topic.Kind is BulletinKind.Alive or BulletinKind.Birth && notice.Json.Span.SequenceEqual(s_json);
}
