using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>A channel that may send directly to its peers, and takes a detour through the broker where that way is blocked.</summary>
internal interface IDirectChannel
{
    /// <summary>True if the peer's latest packet has taken the detour.</summary>
    bool HasDetourTo(WorkerId peer);
}
