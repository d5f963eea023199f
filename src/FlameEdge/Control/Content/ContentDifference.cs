using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using FlameEdge.Files;

namespace FlameEdge.Control.Content;

/// <summary>Content as its difference from other content: stretches that both have, and what stands between them.</summary>
/// <remarks>A byte that says whether the rest is deflated. Then per stretch: its start and length in the known content and the number of bytes that follow it, 4 bytes each (little-endian), then those bytes.</remarks>
internal static class ContentDifference
{
    private const byte Plain = 0;
    private const byte Deflated = 1;

    // Records shrink to a quarter. A model hardly does, and it would take seconds on a small device.
    private const int DeflatedAtMost = 1 << 20;
    private const int RoomBytes = 16 << 10;
    private const int HeadBytes = 3 * sizeof(int);

    /// <summary>Below this part of the content it is not worth another copy of what may be a large model.</summary>
    public const int LeastSaving = 8;

    /// <summary>The difference; null where it saves less than an eighth.</summary>
    /// <param name="known">What the reader has.</param>
    /// <param name="content">What it wants.</param>
    /// <param name="marks">Where common stretches begin, in the order in which they stand.</param>
    public static byte[]? Make(ReadOnlySpan<byte> known, ReadOnlySpan<byte> content, params IReadOnlyList<byte[]> marks) =>
        Make(known, content, default, marks);

    /// <summary>The same where a stretch that both have was left out of both; null also where it begins after bytes that differ.</summary>
    public static byte[]? Make(ReadOnlySpan<byte> known, ReadOnlySpan<byte> content, SharedStretch shared, IReadOnlyList<byte[]> marks)
    {
        var stretches = new List<(int From, int To, int Length)> { (0, 0, known.CommonPrefixLength(content)) };
        foreach (var mark in marks)
        {
            var (_, lastTo, lastLength) = stretches[^1];
            var from = stretches[^1].From + lastLength;
            var to = lastTo + lastLength;
            if (known[from..].IndexOf(mark) is var inKnown and >= 0 && content[to..].IndexOf(mark) is var inContent and >= 0)
            {
                stretches.Add((from + inKnown, to + inContent, known[(from + inKnown)..].CommonPrefixLength(content[(to + inContent)..])));
            }
        }

        var holder = stretches.FindIndex(stretch => shared.IsIn(stretch.From, stretch.To, stretch.Length));
        var saved = stretches.Sum(stretch => (long)stretch.Length);
        if (holder < 0 || saved + shared.Length < (content.Length + (long)shared.Length) / LeastSaving)
        {
            return null;
        }

        var difference = new byte[(stretches.Count * HeadBytes) + content.Length - saved];
        var rest = difference.AsSpan();
        for (var at = 0; at < stretches.Count; at++)
        {
            var (from, to, length) = stretches[at];
            var between = content[(to + length)..(at + 1 < stretches.Count ? stretches[at + 1].To : content.Length)];
            BinaryPrimitives.WriteInt32LittleEndian(rest, from + (at > holder ? shared.Length : 0));
            BinaryPrimitives.WriteInt32LittleEndian(rest[sizeof(int)..], length + (at == holder ? shared.Length : 0));
            BinaryPrimitives.WriteInt32LittleEndian(rest[(2 * sizeof(int))..], between.Length);
            between.CopyTo(rest[HeadBytes..]);
            rest = rest[(HeadBytes + between.Length)..];
        }

        return Pack(difference);
    }

    /// <summary>The content again, most of it where it lies in <paramref name="known"/>; null where the difference is malformed. What a wrong one makes is recognised by its hash.</summary>
    public static ReadOnlySequence<byte>? Apply(ReadOnlySequence<byte> known, ReadOnlyMemory<byte> packed)
    {
        if (Unpack(packed) is not { } difference)
        {
            return null;
        }

        var parts = new List<ReadOnlyMemory<byte>>();
        var least = 0;
        while (difference.Length >= HeadBytes)
        {
            var from = BinaryPrimitives.ReadInt32LittleEndian(difference.Span);
            var length = BinaryPrimitives.ReadInt32LittleEndian(difference.Span[sizeof(int)..]);
            var between = BinaryPrimitives.ReadInt32LittleEndian(difference.Span[(2 * sizeof(int))..]);
            difference = difference[HeadBytes..];

            // Stretches only rise, so the content is never longer than both together.
            if (from < least || length < 0 || length > known.Length - from || between < 0 || between > difference.Length)
            {
                return null;
            }

            foreach (var part in known.Slice(from, length))
            {
                parts.Add(part);
            }

            parts.Add(difference[..between]);
            least = from + length;
            difference = difference[between..];
        }

        return difference.IsEmpty ? BufferSegment.Join(parts) : null;
    }

    private static byte[] Pack(byte[] difference)
    {
        if (difference.Length > DeflatedAtMost)
        {
            return [Plain, .. difference];
        }

        using var packed = new MemoryStream();
        packed.WriteByte(Deflated);
        using (var deflate = new DeflateStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            deflate.Write(difference);
        }

        return packed.ToArray();
    }

    private static ReadOnlyMemory<byte>? Unpack(ReadOnlyMemory<byte> packed)
    {
        if (packed.Span is not [Deflated, ..])
        {
            return packed.Span is [Plain, ..] ? packed[1..] : null;
        }

        var room = new byte[RoomBytes];
        using var difference = new MemoryStream();
        try
        {
            using var inflate = new DeflateStream(new MemoryStream(packed[1..].ToArray()), CompressionMode.Decompress);
            while (inflate.Read(room) is var count and > 0)
            {
                if (difference.Length + count > DeflatedAtMost)
                {
                    return null;
                }

                difference.Write(room, 0, count);
            }

            return difference.ToArray();
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }
}
