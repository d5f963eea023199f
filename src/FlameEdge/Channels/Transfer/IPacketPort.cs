using System.Buffers;
using FlameEdge.Topology;

namespace FlameEdge.Channels.Transfer;

/// <summary>What carries packets for an <see cref="Exchange"/>. It may lose, repeat and reorder them.</summary>
public interface IPacketPort
{
    /// <summary>The largest packet it carries now, in bytes.</summary>
    int MaximumPacketBytes { get; }

    /// <summary>The smallest packet that was refused as too large, in bytes. <see cref="MaximumPacketBytes"/> is lower then.</summary>
    int RefusedPacketBytes => int.MaxValue;

    /// <summary>The largest packet that it carries within a few seconds at its present speed.</summary>
    int QuickPacketBytes => int.MaxValue;

    /// <summary>From the request for a packet to its end, as it usually is on this line; zero where it is not known.</summary>
    TimeSpan Pace => TimeSpan.Zero;

    /// <summary>True while a packet of bulk is half-way here: what was asked for waits behind it.</summary>
    bool IsReceiving => false;

    /// <summary>Packets and bytes of bulk that may be on their way here at once before what carries them drops some.</summary>
    (int Packets, long Bytes) Room => (int.MaxValue, long.MaxValue);

    /// <summary>Time since anything at all came by the way that bulk comes, a part of a packet included: on a slow line what was asked for is late rather than lost.</summary>
    TimeSpan Silence => TimeSpan.MaxValue;

    /// <summary>Carries a packet to a worker, or to everybody of the other role where <paramref name="to"/> is null. Completes when the
    /// packet is on its way and its memory no longer needed; a lost packet is no error.</summary>
    ValueTask SendAsync(WorkerId? to, ReadOnlySequence<byte> packet, bool isBulk, CancellationToken cancellationToken);
}
