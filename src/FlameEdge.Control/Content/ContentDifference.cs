using System.Buffers;
using System.Buffers.Binary;
using System.IO.Compression;
using FlameEdge.Files;

namespace FlameEdge.Control.Content;

/// <summary>Encodes content as its difference from known content: the common stretches, and the bytes between them.</summary>
/// <remarks>
/// The first byte marks whether the rest is deflated. Each stretch then has three little-endian numbers of 4 bytes: its start and length in
/// the known content, and a count of new bytes. The new bytes follow.
/// </remarks>
internal static class ContentDifference
{
    private const byte Plain = 0;
    private const byte Deflated = 1;

    // Records shrink to a quarter. A model hardly shrinks, and deflating it would take seconds on a small gateway.
    private const int DeflatedAtMost = 1 << 20;
    private const int RoomBytes = 16 << 10;
    private const int HeadBytes = 3 * sizeof(int);

    /// <summary>A difference must save 1/8 of the content. A smaller saving is not worth another copy of a possibly large model.</summary>
    public const int LeastSaving = 8;

    /// <summary>
    /// Returns the difference from the content that the receiver has to the one that it wants. Null if it saves less than an eighth, or if
    /// the shared stretch begins after bytes that differ.
    /// </summary>
    /// <param name="shared">A stretch that was left out of both contents.</param>
    /// <param name="marks">The byte sequences with which common stretches begin, in their order in the content.</param>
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

    /// <summary>
    /// Rebuilds the content, without copying the parts in <paramref name="known"/>. Returns null if the difference is malformed. The caller
    /// detects wrong content by its hash.
    /// </summary>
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

            // Stretches must ascend, so the content is never longer than the known content and the difference together.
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
            return packed.Span is [Plain, ..] ? packed[1..] : default(ReadOnlyMemory<byte>?);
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
