using System.Buffers;
using System.Buffers.Binary;
using System.IO.Hashing;
using FlameEdge.Collaborative.Networks;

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
        var writer = new ArrayBufferWriter<byte>();
        Head(writer, packet.Patch is null ? SpecialistKind : PatchKind);
        Number(writer, packet.ModelHash);
        Number(writer, packet.Lineage);
        Number(writer, packet.Cut);
        Number(writer, packet.InputContract);
        Number(writer, (uint)packet.Inputs);
        Byte(writer, (byte)packet.AveragingFactor);
        Number(writer, (ulong)packet.CreatedMilliseconds);
        Number(writer, (uint)packet.LifetimeSeconds);
        if (packet.Patch is { } patch)
        {
            Patch(writer, patch);
        }

        Byte(writer, (byte)packet.Classes.Count);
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
        var writer = new ArrayBufferWriter<byte>();
        Head(writer, ModelKind);
        Number(writer, packet.ModelHash);
        Number(writer, packet.InputContract);
        Byte(writer, (byte)packet.LabelIds.Count);
        foreach (var label in packet.LabelIds)
        {
            Number(writer, label);
        }

        Byte(writer, (byte)packet.Layers.Count);
        Number(writer, (uint)packet.Layers[0].Inputs);
        foreach (var layer in packet.Layers)
        {
            Number(writer, (ushort)layer.Units);
            Layer(writer, layer);
        }

        return Sealed(writer);
    }

    /// <summary>The bytes of a refresh.</summary>
    public static byte[] Write(RefreshPacket packet)
    {
        var writer = new ArrayBufferWriter<byte>();
        Head(writer, RefreshKind);
        Number(writer, packet.ModelHash);
        Number(writer, packet.InputContract);
        Number(writer, (ulong)packet.CreatedMilliseconds);
        Number(writer, (uint)packet.LifetimeSeconds);
        Byte(writer, (byte)packet.Classes.Count);
        foreach (var refresh in packet.Classes)
        {
            Number(writer, refresh.LabelId);
            Number(writer, refresh.Base);
            Claims(writer, refresh.Claims);
            Sparse(writer, refresh.Change);
        }

        return Sealed(writer);
    }

    /// <summary>Returns the hash of a packet's bytes, which identifies it in caches and in records of origin.</summary>
    public static ulong ContentHash(ReadOnlySpan<byte> packet) => XxHash3.HashToUInt64(packet);

    private static void Offsets(ArrayBufferWriter<byte> writer, ClassKnowledge[] classes)
    {
        if (classes is not [var first, ..])
        {
            return;
        }

        ulong[] labels = [.. first.Offsets.Select(static offset => offset.LabelId)];
        Byte(writer, (byte)labels.Length);
        Array.ForEach(labels, label => Number(writer, label));
        foreach (var knowledge in classes)
        {
            foreach (var offset in knowledge.Offsets)
            {
                Offset(writer, offset);
            }

            Byte(writer, (byte)knowledge.InputOffsets.Count);
            foreach (var offset in knowledge.InputOffsets)
            {
                Byte(writer, (byte)Array.IndexOf(labels, offset.LabelId));
                Offset(writer, offset);
            }
        }
    }

    private static void Offset(ArrayBufferWriter<byte> writer, MeanOffset offset)
    {
        Number(writer, BitConverter.HalfToUInt16Bits(offset.Scale));
        Signed(writer, offset.Steps);
    }

    private static void Patch(ArrayBufferWriter<byte> writer, Patch patch)
    {
        Number(writer, BitConverter.SingleToUInt32Bits(patch.Divisor));
        Sparse(writer, patch.Centres);
        Varint(writer, (uint)patch.Changes.Count);
        foreach (var change in patch.Changes)
        {
            Sparse(writer, change);
        }

        Varint(writer, (uint)patch.Statistics.Length);
        Array.ForEach(patch.Statistics, value => Number(writer, BitConverter.SingleToUInt32Bits(value)));
    }

    private static void Head(ArrayBufferWriter<byte> writer, byte kind) => writer.Write<byte>([Magic, Version, kind, 0]);
}
