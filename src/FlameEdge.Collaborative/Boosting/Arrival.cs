using FlameEdge.Collaborative.Packets;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>One specialist of a received packet, with the bytes of the whole packet.</summary>
internal sealed record Arrival(KnowledgePacket Packet, ClassKnowledge Knowledge, PacketOrigin Origin, byte[] Bytes)
{
    public bool IsReported { get; set; }
}
