using System.Buffers.Binary;
using System.IO.Hashing;
using FlameEdge.Diagnostics;

namespace FlameEdge.Collaborative.Packets;

/// <summary>
/// Attaches a signature to a packet, or detaches it. The application signs and verifies, with keys from its deployment and not from the
/// packet.
/// </summary>
public static class PacketSignature
{
    internal const byte Signed = 1;
    private const int Checksum = 4;
    private const int Length = 2;

    /// <summary>Returns the bytes to sign: an unsigned packet without its checksum.</summary>
    public static ReadOnlySpan<byte> Content(ReadOnlySpan<byte> packet) => packet[..^Checksum];

    /// <summary>The packet with a signature over its <see cref="Content"/>.</summary>
    /// <exception cref="ArgumentException">The bytes are already signed, or are not a packet.</exception>
    public static byte[] Attach(ReadOnlySpan<byte> packet, ReadOnlySpan<byte> signature)
    {
        if (packet.Length < 8 || packet[3] != 0)
        {
            throw new ArgumentException("only a packet without a signature can be signed", nameof(packet));
        }

        byte[] signed = [.. Content(packet), .. signature, .. new byte[Length + Checksum]];
        signed[3] = Signed;
        BinaryPrimitives.WriteUInt16LittleEndian(signed.AsSpan(signed.Length - Length - Checksum), checked((ushort)signature.Length));
        BinaryPrimitives.WriteUInt32LittleEndian(
            signed.AsSpan(signed.Length - Checksum),
            Crc32.HashToUInt32(signed.AsSpan(0, signed.Length - Checksum))
        );
        return signed;
    }

    /// <summary>Separates a packet from its signature. The signature is empty if the packet is unsigned.</summary>
    /// <exception cref="PayloadException">The bytes are not a packet that <see cref="PacketReader"/> can read.</exception>
    public static (byte[] Content, byte[] Signature) Detach(ReadOnlySpan<byte> packet)
    {
        PacketReader.Read(packet);
        var body = packet[..^Checksum];
        var end = EndOf(body);
        var content = body[..end].ToArray();
        content[3] = 0;
        return (content, end < body.Length ? body[end..^Length].ToArray() : []);
    }

    /// <summary>Returns the end of the packet's own bytes in <paramref name="body"/>, from which the checksum has been removed.</summary>
    /// <exception cref="PayloadException">The signature is longer than the packet.</exception>
    internal static int EndOf(ReadOnlySpan<byte> body)
    {
        if (body[3] != Signed)
        {
            return body.Length;
        }

        var end = body.Length < 4 + Length ? 0 : body.Length - Length - BinaryPrimitives.ReadUInt16LittleEndian(body[^Length..]);
        return end >= 4
            ? end
            : throw new PayloadException($"knowledge packet refused: its signature does not fit into {body.Length} bytes");
    }
}
