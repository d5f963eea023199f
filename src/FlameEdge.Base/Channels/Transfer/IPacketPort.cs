using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>Carries packets for an <see cref="Exchange"/>. It may lose, repeat and reorder them.</summary>
internal interface IPacketPort
{
    /// <summary>The largest packet that the port currently carries, in bytes.</summary>
    int MaximumPacketBytes { get; }

    /// <summary>The smallest packet that was refused as too large, in bytes. <see cref="MaximumPacketBytes"/> is lower then.</summary>
    int RefusedPacketBytes => int.MaxValue;

    /// <summary>The largest packet that the port carries within a few seconds at its current speed, in bytes.</summary>
    int QuickPacketBytes => int.MaxValue;

    /// <summary>The usual time from requesting a packet to receiving all of it on this link. Zero if unknown.</summary>
    TimeSpan Pace => TimeSpan.Zero;

    /// <summary>True while a bulk packet is partly received. Requested chunks wait behind it.</summary>
    bool IsReceiving => false;

    /// <summary>The bulk packets and bytes that may be in transit to this port at once, before the transport drops some.</summary>
    (int Packets, long Bytes) Room => (int.MaxValue, long.MaxValue);

    /// <summary>
    /// Sends a packet to a worker, or to all workers of the other role if <paramref name="to"/> is null. Completes when the packet's memory
    /// is no longer needed. A lost packet is not an error.
    /// </summary>
    ValueTask SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken);

    /// <summary>Sends a packet to all workers of the other role, on a way that others may read too.</summary>
    ValueTask ShareAsync(ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken) =>
        SendAsync(null, packet, isBulk, cancellationToken);
}
