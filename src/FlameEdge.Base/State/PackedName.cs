using System.Buffers;
using System.Buffers.Binary;

namespace FlameEdge.State;

/// <summary>The name of a blob in a <see cref="BlobPack"/>. Its 32 bytes also stand before the content.</summary>
/// <param name="Offset">The position of these bytes in the file.</param>
/// <param name="Length">The length of the content.</param>
/// <param name="Checksum">The XXH128 of the content.</param>
internal readonly record struct PackedName(int Offset, int Length, UInt128 Checksum)
{
    public const int Bytes = 32;

    // "FEblob01" in ASCII.
    private const ulong Mark = 0x4645_626C_6F62_3031;

    /// <summary>Returns null for a name of another kind.</summary>
    public static PackedName? Parse(string text)
    {
        Span<byte> bytes = stackalloc byte[Bytes];
        return text is { Length: 2 * Bytes } && Convert.FromHexString(text, bytes, out _, out _) == OperationStatus.Done
            ? Read(bytes)
            : null;
    }

    /// <summary>Returns null if these bytes are no name.</summary>
    public static PackedName? Read(ReadOnlySpan<byte> bytes)
    {
        var name = new PackedName(
            BinaryPrimitives.ReadInt32BigEndian(bytes[8..]),
            BinaryPrimitives.ReadInt32BigEndian(bytes[12..]),
            BinaryPrimitives.ReadUInt128BigEndian(bytes[16..])
        );
        return BinaryPrimitives.ReadUInt64BigEndian(bytes) == Mark && name.Length is >= 0 and <= BlobPack.MaxBlobBytes ? name : null;
    }

    public byte[] ToBytes()
    {
        var bytes = new byte[Bytes];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, Mark);
        BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(8), Offset);
        BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(12), Length);
        BinaryPrimitives.WriteUInt128BigEndian(bytes.AsSpan(16), Checksum);
        return bytes;
    }

    public override string ToString() => Convert.ToHexStringLower(ToBytes());
}
