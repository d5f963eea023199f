using System.IO.Hashing;

namespace FlameEdge.LiteDb;

/// <summary>The header of a page in the log, in version 5 of LiteDB's files.</summary>
/// <remarks>
/// LiteDB accepts a commit by the mark of its last page, although a power cut may have kept only the start of that page. Any value but 0
/// is a mark. So the mark and an unused byte hold a checksum of the page. LiteDB itself writes 1, which stands for no checksum.
/// </remarks>
internal static class LogPage
{
    private const int TypeOffset = 4;
    private const int MarkOffset = 18;
    private const int UnusedOffset = 31;
    private const int HeaderType = 1;

    /// <summary>True for the last page of a commit.</summary>
    public static bool IsLast(ReadOnlySpan<byte> page) => page[MarkOffset] != 0;

    /// <summary>True for a new version of the database's first page.</summary>
    public static bool IsHeader(ReadOnlySpan<byte> page) => page[TypeOffset] == HeaderType;

    /// <summary>Puts the checksum into the last page of a commit.</summary>
    public static void Seal(Span<byte> page) => (page[MarkOffset], page[UnusedOffset]) = ChecksumOf(page);

    /// <summary>False if the last page of a commit does not match its checksum.</summary>
    public static bool IsWhole(ReadOnlySpan<byte> page) =>
        page[MarkOffset] == 1 || (page[MarkOffset], page[UnusedOffset]) == ChecksumOf(page);

    private static (byte Mark, byte Unused) ChecksumOf(ReadOnlySpan<byte> page)
    {
        var sum = XxHash3.HashToUInt64(page[..MarkOffset]);
        sum = XxHash3.HashToUInt64(page[(MarkOffset + 1)..UnusedOffset], (long)sum);
        sum = XxHash3.HashToUInt64(page[(UnusedOffset + 1)..], (long)sum);
        return ((byte)(2 + (sum % 254)), (byte)(sum >> 56));
    }
}
