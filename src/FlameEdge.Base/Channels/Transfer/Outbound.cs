using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>A packet that is ready to be sent.</summary>
/// <param name="To">The worker; null for all of the other role.</param>
/// <param name="Header">Its header.</param>
/// <param name="Payload">What follows the header.</param>
/// <param name="IsBulk">True if it may wait behind other bulk packets.</param>
/// <param name="Sent">Called under the exchange's lock after the packet was sent.</param>
internal sealed record Outbound(WorkerId? To, PacketHeader Header, ReadOnlySequence<byte> Payload, bool IsBulk, Action? Sent = null)
{
    /// <summary>True if it goes to all of a role, and is a part of a message that others may read too.</summary>
    public bool IsShared { get; init; }
}
