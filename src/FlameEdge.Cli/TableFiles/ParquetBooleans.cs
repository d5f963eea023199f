using System.Buffers.Binary;
using System.Numerics;
using Parquet.Meta;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Reads truth values in the encoding RLE, which Parquet.Net 6.1.0 takes for false; see decision 0001.</summary>
internal static class ParquetBooleans
{
    // Writers aim at 1 MiB for a page. The most rows of a file would need less than this in one page.
    private const int MaxPageBytes = 256 << 20;

    /// <summary>Reads a column of a row group. Returns false if its first page has another encoding, which the library can read.</summary>
    /// <param name="maxLevel">The definition level of a row that has a value; 0 if all rows have one.</param>
    /// <param name="values">Gets the values, without gaps.</param>
    /// <param name="levels">Gets the level of each row.</param>
    /// <exception cref="InvalidDataException">A page is damaged.</exception>
    public static bool TryRead(Stream file, ColumnMetaData chunk, int maxLevel, Span<bool> values, Span<int> levels)
    {
        file.Position = chunk.DataPageOffset;
        if (maxLevel > byte.MaxValue || chunk.DataPageOffset == 0 || !IsRle(ParquetInternals.ReadHeader(file)))
        {
            return false;
        }

        file.Position = chunk.DataPageOffset;
        while (!levels.IsEmpty)
        {
            var header = ParquetInternals.ReadHeader(file);
            var rows = header.DataPageHeaderV2?.NumValues ?? header.DataPageHeader?.NumValues ?? 0;
            Require(IsRle(header) && rows >= 0 && rows <= levels.Length);
            Require(header.UncompressedPageSize is >= 0 and <= MaxPageBytes);
            Require(header.CompressedPageSize >= 0 && header.CompressedPageSize <= Math.Min(MaxPageBytes, file.Length - file.Position));
            var page = new byte[header.CompressedPageSize];
            file.ReadExactly(page);
            var (levelRuns, valueRuns) = Split(header, page, chunk.Codec, hasLevels: maxLevel > 0);
            if (maxLevel > 0)
            {
                BitRuns.Decode(levelRuns, BitOperations.Log2((uint)maxLevel) + 1, levels[..rows]);
            }

            var numbers = new int[maxLevel > 0 ? levels[..rows].Count(maxLevel) : rows];
            BitRuns.Decode(numbers.Length > 0 ? Counted(valueRuns) : valueRuns, bits: 1, numbers);
            for (var at = 0; at < numbers.Length; at++)
            {
                values[at] = numbers[at] == 1;
            }

            values = values[numbers.Length..];
            levels = levels[rows..];
        }

        return true;
    }

    private static bool IsRle(PageHeader header) => (header.DataPageHeaderV2?.Encoding ?? header.DataPageHeader?.Encoding) == Encoding.RLE;

    // A page of version 1 is compressed as a whole. In version 2 the levels are not compressed, and the header has their length.
    private static (ArraySegment<byte> Levels, ArraySegment<byte> Values) Split(
        PageHeader header,
        ArraySegment<byte> page,
        CompressionCodec codec,
        bool hasLevels
    )
    {
        if (header.DataPageHeaderV2 is not { } second)
        {
            Require(!hasLevels || header.DataPageHeader?.DefinitionLevelEncoding == Encoding.RLE);
            ArraySegment<byte> whole = ParquetInternals.Unpack(codec, page, header.UncompressedPageSize);
            return hasLevels ? (Counted(whole), whole[(sizeof(int) + Counted(whole).Count)..]) : (ArraySegment<byte>.Empty, whole);
        }

        var start = second.RepetitionLevelsByteLength;
        var end = (long)start + second.DefinitionLevelsByteLength;
        Require(start >= 0 && end >= start && end <= Math.Min(page.Count, header.UncompressedPageSize));
        var rest = page[(int)end..];
        var isPacked = second.IsCompressed != false && rest.Count > 0;
        return (page[start..(int)end], isPacked ? ParquetInternals.Unpack(codec, rest, header.UncompressedPageSize - (int)end) : rest);
    }

    // The bytes that follow their own number.
    private static ArraySegment<byte> Counted(ArraySegment<byte> bytes)
    {
        Require(BinaryPrimitives.TryReadInt32LittleEndian(bytes, out var count) && count >= 0 && count <= bytes.Count - sizeof(int));
        return bytes.Slice(sizeof(int), count);
    }

    private static void Require(bool isSound)
    {
        if (!isSound)
        {
            throw new InvalidDataException("a page of truth values is damaged, or has another encoding than the first one");
        }
    }
}
