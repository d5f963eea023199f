using System.Text.Json.Serialization;

namespace FlameEdge.Rounds;

/// <summary>The bytes that one channel of the graph carried in a round, over all its groups, with heads and repeats.</summary>
/// <param name="Up">Bytes that workers sent to their aggregators. In a ring, bytes that its members sent.</param>
/// <param name="Down">Bytes that were sent to these workers. A message to several workers counts once for each.</param>
public sealed record ChannelBytes(long Up, long Down)
{
    /// <summary>True for a lower channel with its own <c>backend</c>, <c>tcp</c> or <c>memory</c>. Missing otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLocal { get; init; }

    /// <summary>On a local channel, the part of <c>up</c> from workers whose direct way was blocked. Missing if it is 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long DetourUp { get; init; }

    /// <summary>On a local channel, the part of <c>down</c> to workers whose direct way was blocked. Missing if it is 0.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long DetourDown { get; init; }
}
