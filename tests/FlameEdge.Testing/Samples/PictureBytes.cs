using System.Buffers.Binary;
using System.IO.Compression;
using System.IO.Hashing;
using System.Text;

namespace FlameEdge.Testing.Samples;

/// <summary>Writes small pictures.</summary>
public static class PictureBytes
{
    /// <summary>A PNG file.</summary>
    /// <param name="colourType">0 for grey, 2 for RGB, 3 for a palette, 4 for grey with alpha, 6 for RGB with alpha.</param>
    /// <param name="lines">The bytes of each line.</param>
    /// <param name="chunks">Further chunks before the pixels.</param>
    public static byte[] Png(int width, byte colourType, byte bits, byte[][] lines, params (string Name, byte[] Content)[] chunks)
    {
        using var packed = new MemoryStream();
        using (var zlib = new ZLibStream(packed, CompressionLevel.Fastest))
        {
            Array.ForEach(lines, line => zlib.Write([0, .. line]));
        }

        return Png(width, lines.Length, colourType, bits, [.. chunks, ("IDAT", packed.ToArray())]);
    }

    /// <summary>A PNG file of any size, with these chunks.</summary>
    public static byte[] Png(int width, int height, byte colourType, byte bits, (string Name, byte[] Content)[] chunks) =>
        [
            0x89,
            .. "PNG\r\n\u001A\n"u8,
            .. Chunk("IHDR", [.. Big(width), .. Big(height), bits, colourType, 0, 0, 0]),
            .. chunks.SelectMany(static chunk => Chunk(chunk.Name, chunk.Content)),
            .. Chunk("IEND", []),
        ];

    /// <summary>A grey PNG file with 8 bits.</summary>
    public static byte[] Grey(params byte[][] lines) => Png(lines[0].Length, 0, 8, lines);

    /// <summary>A grey JPEG file that is made of blocks of 8 x 8 equal pixels.</summary>
    /// <param name="blocks">The level of each block, by lines.</param>
    /// <param name="orientation">EXIF's orientation: 1 is upright, and 6 must be turned clockwise.</param>
    /// <param name="beforeRestarts">The bytes before the restart marker between two lines of blocks; null for no such markers.</param>
    public static byte[] Jpeg(byte[][] blocks, byte orientation = 1, byte[]? beforeRestarts = null) =>
        [
            0xFF,
            0xD8,
            .. Segment(0xE1, [.. "Exif\0\0"u8, .. Exif(orientation)]),
            .. Segment(0xDB, [0, .. Enumerable.Repeat((byte)8, 64)]),
            .. Segment(0xC0, [8, .. Big(8 * blocks.Length)[2..], .. Big(8 * blocks[0].Length)[2..], 1, 1, 0x11, 0]),
            .. Segment(0xC4, [0, 0, 0, 0, 12, .. new byte[12], .. Enumerable.Range(0, 12).Select(static size => (byte)size)]),
            .. Segment(0xC4, [0x10, 1, .. new byte[15], 0]),
            .. beforeRestarts is null ? [] : Segment(0xDD, Big(blocks[0].Length)[2..]),
            .. Segment(0xDA, [1, 1, 0, 0, 63, 0]),
            .. beforeRestarts is null
                ? Scan(blocks.SelectMany(static line => line))
                : blocks.SelectMany(
                    IEnumerable<byte> (line, at) =>
                        at == 0 ? Scan(line) : [.. beforeRestarts, 0xFF, (byte)(0xD0 + ((at - 1) % 8)), .. Scan(line)]
                ),
            0xFF,
            0xD9,
        ];

    /// <summary>A BMP file with 24 bits, of one line of grey pixels.</summary>
    public static byte[] Bmp(params byte[] levels)
    {
        byte[] line = [.. levels.SelectMany(static level => new[] { level, level, level }), .. new byte[levels.Length % 4]];
        int[] head = [54 + line.Length, 0, 54, 40, levels.Length, 1, 1 | (24 << 16), 0, 0, 0, 0, 0, 0];
        return [.. "BM"u8, .. head.SelectMany(BitConverter.GetBytes), .. line];
    }

    /// <summary>A grey TIFF file with 16 bits, of one line. Its table of tags comes last, after this many unused bytes.</summary>
    public static byte[] Tiff(ushort[] levels, int gap = 0)
    {
        var bytes = 2 * levels.Length;
        (int Tag, int Value)[] tags =
        [
            (256, levels.Length),
            (257, 1),
            (258, 16),
            (259, 1),
            (262, 1),
            (273, 8),
            (277, 1),
            (278, 1),
            (279, bytes),
        ];
        var table = tags.SelectMany(static tag => new[] { tag.Tag | (3 << 16), 1, tag.Value }).Append(0).SelectMany(BitConverter.GetBytes);
        return
        [
            .. "II*\0"u8,
            .. BitConverter.GetBytes(8 + bytes + gap),
            .. levels.SelectMany(BitConverter.GetBytes),
            .. new byte[gap],
            (byte)tags.Length,
            0,
            .. table,
        ];
    }

    /// <summary>EXIF data with only an orientation.</summary>
    public static byte[] Exif(byte orientation) =>
        [.. "MM\0*"u8, 0, 0, 0, 8, 0, 1, 1, 0x12, 0, 3, 0, 0, 0, 1, 0, orientation, 0, 0, 0, 0, 0, 0];

    // Each block has the number of bits of its step from the last level, that step, and the code for its end.
    private static IEnumerable<byte> Scan(IEnumerable<byte> levels)
    {
        var bits = new StringBuilder();
        var last = 128;
        foreach (var level in levels)
        {
            var step = level - last;
            var size = 32 - int.LeadingZeroCount(Math.Abs(step));
            bits.Append(Binary(size, 4)).Append(Binary(step < 0 ? step + (1 << size) - 1 : step, size)).Append('0');
            last = level;
        }

        return bits.ToString()
            .Chunk(8)
            .Select(static eight => Convert.ToByte(new string(eight).PadRight(8, '1'), 2))
            .SelectMany(static next => next == 0xFF ? [next, 0] : new[] { next });

        static string Binary(int value, int size) => size == 0 ? string.Empty : Convert.ToString(value, 2).PadLeft(size, '0');
    }

    private static byte[] Segment(byte marker, byte[] content) => [0xFF, marker, .. Big(content.Length + 2)[2..], .. content];

    private static byte[] Chunk(string name, byte[] content)
    {
        byte[] named = [.. Encoding.ASCII.GetBytes(name), .. content];
        return [.. Big(content.Length), .. named, .. Big(unchecked((int)Crc32.HashToUInt32(named)))];
    }

    private static byte[] Big(int value)
    {
        var bytes = new byte[sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(bytes, value);
        return bytes;
    }
}
