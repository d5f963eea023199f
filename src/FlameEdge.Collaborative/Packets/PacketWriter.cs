using System.IO.Hashing;
using FlameEdge.Collaborative.Wire;

namespace FlameEdge.Collaborative.Packets;

/// <summary>Writes knowledge packets in the little-endian format of docs/protocol.md. <see cref="PacketReader"/> reads them.</summary>
internal static partial class PacketWriter
{
    internal const byte Magic = 0xCA;
    internal const byte Version = 1;
    internal const byte SpecialistKind = 1;
    internal const byte ModelKind = 2;
    internal const byte RefreshKind = 3;
    internal const byte PatchKind = 4;
    internal const byte HasOrigin = 1;
    internal const byte HasAligned = 2;
    internal const byte HasChannels = 4;
    internal const byte IsScattered = 8;
    internal const byte HasValue = 16;
    internal const byte HasRange = 32;
    internal const byte HasOffsets = 64;

    /// <summary>The bytes of a packet of specialists.</summary>
    public static byte[] Write(KnowledgePacket packet)
    {
        var writer = Head(packet.Patch is null ? SpecialistKind : PatchKind);
        writer.Long(packet.ModelHash);
        writer.Int(packet.Lineage);
        writer.Short(packet.Cut);
        writer.Long(packet.InputContract);
        writer.Int((uint)packet.Inputs);
        writer.Byte((byte)packet.AveragingFactor);
        writer.Long((ulong)packet.CreatedMilliseconds);
        writer.Int((uint)packet.LifetimeSeconds);
        if (packet.Patch is { } patch)
        {
            Patch(writer, patch);
        }

        writer.Byte((byte)packet.Classes.Count);
        foreach (var knowledge in packet.Classes)
        {
            Class(writer, knowledge);
        }

        Offsets(writer, [.. packet.Classes.Where(static knowledge => knowledge.Offsets.Count > 0)]);
        return Sealed(writer);
    }

    /// <summary>The bytes of a whole model in int8.</summary>
    public static byte[] Write(ModelPacket packet)
    {
        var writer = Head(ModelKind);
        writer.Long(packet.ModelHash);
        writer.Long(packet.InputContract);
        writer.Byte((byte)packet.LabelIds.Count);
        foreach (var label in packet.LabelIds)
        {
            writer.Long(label);
        }

        writer.Byte((byte)packet.Layers.Count);
        writer.Int((uint)packet.Layers[0].Inputs);
        foreach (var layer in packet.Layers)
        {
            writer.Short((ushort)layer.Units);
            Layer(writer, layer);
        }

        return Sealed(writer);
    }

    /// <summary>The bytes of a refresh.</summary>
    public static byte[] Write(RefreshPacket packet)
    {
        var writer = Head(RefreshKind);
        writer.Long(packet.ModelHash);
        writer.Long(packet.InputContract);
        writer.Long((ulong)packet.CreatedMilliseconds);
        writer.Int((uint)packet.LifetimeSeconds);
        writer.Byte((byte)packet.Classes.Count);
        foreach (var refresh in packet.Classes)
        {
            writer.Long(refresh.LabelId);
            writer.Long(refresh.Base);
            Claims(writer, refresh.Claims);
            Sparse(writer, refresh.Change);
        }

        return Sealed(writer);
    }

    /// <summary>Returns the hash of a packet's bytes, which identifies it in caches and in records of origin.</summary>
    public static ulong ContentHash(ReadOnlySpan<byte> packet) => XxHash3.HashToUInt64(packet);

    private static void Offsets(WireWriter writer, ClassKnowledge[] classes)
    {
        if (classes is not [var first, ..])
        {
            return;
        }

        ulong[] labels = [.. first.Offsets.Select(static offset => offset.LabelId)];
        writer.Byte((byte)labels.Length);
        Array.ForEach(labels, label => writer.Long(label));
        foreach (var knowledge in classes)
        {
            foreach (var offset in knowledge.Offsets)
            {
                Offset(writer, offset);
            }

            writer.Byte((byte)knowledge.InputOffsets.Count);
            foreach (var offset in knowledge.InputOffsets)
            {
                writer.Byte((byte)Array.IndexOf(labels, offset.LabelId));
                Offset(writer, offset);
            }
        }
    }

    private static void Offset(WireWriter writer, MeanOffset offset)
    {
        writer.Scale(offset.Scale);
        writer.Values<sbyte>(offset.Steps);
    }

    private static void Patch(WireWriter writer, Patch patch)
    {
        writer.Number(patch.Divisor);
        Sparse(writer, patch.Centres);
        writer.Varint((uint)patch.Changes.Count);
        foreach (var change in patch.Changes)
        {
            Sparse(writer, change);
        }

        writer.Varint((uint)patch.Statistics.Length);
        Array.ForEach(patch.Statistics, value => writer.Number(value));
    }

    private static WireWriter Head(byte kind) => new WireWriter().Values<byte>([Magic, Version, kind, 0]);

    private static byte[] Sealed(WireWriter writer) => writer.Int(Crc32.HashToUInt32(writer.Written.Span)).Bytes;
}
