using System.Buffers.Binary;

namespace FlameEdge.Data.Samples;

/// <summary>Removes stray bytes before the restart markers of a sequential JPEG file. The decoder would end its picture there.</summary>
/// <remarks>Only the Huffman codes show where an interval ends (ITU-T T.81, F.2.2), so this takes as long as decoding.</remarks>
internal sealed class JpegIntervals
{
    private readonly Dictionary<int, byte[]> _tables = [];
    private byte[] _frame = [];
    private int _interval;
    private int _at;
    private int _bit;

    /// <summary>The file without such bytes; null if it has none, or is of another kind.</summary>
    public static byte[]? Trim(ReadOnlySpan<byte> jpeg) => new JpegIntervals().Walk(jpeg);

    private byte[]? Walk(ReadOnlySpan<byte> jpeg)
    {
        var blocks = BlocksOf(ReadHeader(jpeg, out var start));
        List<byte> kept = [.. jpeg[..start]];
        var rest = jpeg[start..];
        while (_interval > 0 && blocks.Count > 0 && MarkerIn(rest) is >= 0 and var end && rest[end + 1] is >= 0xD0 and <= 0xD7)
        {
            kept.AddRange(rest[..UsedOf(rest[..end], blocks)]);
            kept.AddRange(rest.Slice(end, 2));
            rest = rest[(end + 2)..];
        }

        return kept.Count + rest.Length < jpeg.Length ? [.. kept, .. rest] : null;
    }

    // Returns the header of the first scan.
    private ReadOnlySpan<byte> ReadHeader(ReadOnlySpan<byte> jpeg, out int end)
    {
        for (end = 2; jpeg[end..] is [0xFF, var marker, var high, var low, ..] && (high << 8) + low is >= 2 and var length; )
        {
            var body = jpeg[(end + 4)..Math.Min(jpeg.Length, end + 2 + length)];
            end += 4 + body.Length;
            _frame = marker is 0xC0 or 0xC1 ? body.ToArray() : _frame;
            _interval = marker == 0xDD && body.Length == 2 ? BinaryPrimitives.ReadUInt16BigEndian(body) : _interval;
            while (
                marker == 0xC4
                && body.Length > 17
                && 17 + body[1..17].ToArray().Sum(static count => count) is var size
                && size <= body.Length
            )
            {
                _tables[body[0]] = body[1..size].ToArray();
                body = body[size..];
            }

            if (marker == 0xDA)
            {
                return body;
            }
        }

        return [];
    }

    // The tables of each block of a unit; empty if the scan lacks one.
    private List<(byte[] Dc, byte[] Ac)> BlocksOf(ReadOnlySpan<byte> scan)
    {
        var count = scan.IsEmpty ? 0 : scan[0];
        List<(byte[], byte[])> blocks = [];
        for (var part = 0; part < count && scan.Length > 2 * count && _frame.Length == 6 + (3 * count); part++)
        {
            var (tables, sampling) = (scan[2 + (2 * part)], _frame[7 + (3 * part)]);
            if (!_tables.TryGetValue(tables >> 4, out var dc) || !_tables.TryGetValue(0x10 | (tables & 15), out var ac))
            {
                return [];
            }

            blocks.AddRange(Enumerable.Repeat((dc, ac), count == 1 ? 1 : (sampling >> 4) * (sampling & 15)));
        }

        return blocks;
    }

    // Within the data, FF is followed by 00. Further FF before a marker are only filling.
    private static int MarkerIn(ReadOnlySpan<byte> data)
    {
        for (var at = 0; at < data.Length - 1; at++)
        {
            if (data[at] == 0xFF && data[at + 1] is not (0 or 0xFF))
            {
                return at;
            }
        }

        return -1;
    }

    // The bytes that the units of one interval take.
    private int UsedOf(ReadOnlySpan<byte> data, List<(byte[] Dc, byte[] Ac)> blocks)
    {
        (_at, _bit) = (0, 0);
        for (var block = 0; block < _interval * blocks.Count && _at < data.Length; block++)
        {
            var (dc, ac) = blocks[block % blocks.Count];
            Read(data, SymbolOf(data, dc));
            for (var place = 1; place < 64 && SymbolOf(data, ac) is > 0 and var symbol; place += (symbol >> 4) + 1)
            {
                Read(data, symbol & 15);
            }
        }

        Read(data, (8 - _bit) % 8);
        return Math.Min(_at, data.Length);
    }

    // A table has the number of codes of each length from 1 to 16, and then their symbols.
    private int SymbolOf(ReadOnlySpan<byte> data, byte[] table)
    {
        for (int length = 0, code = 0, first = 16; length < 16; first += table[length], code -= table[length++])
        {
            code = (code << 1) | Read(data, 1);
            if (code < table[length])
            {
                return table[first + code];
            }
        }

        return 0;
    }

    // Returns the last of these bits.
    private int Read(ReadOnlySpan<byte> data, int bits)
    {
        var last = 0;
        for (; bits > 0 && _at < data.Length; bits--)
        {
            last = (data[_at] >> (7 - _bit)) & 1;
            _bit = (_bit + 1) % 8;
            _at +=
                _bit > 0 ? 0
                : data[_at] == 0xFF ? 2
                : 1;
        }

        return last;
    }
}
