namespace FlameEdge.Data.Samples;

/// <summary>Recognizes the TIFF files of industrial cameras whose pixels do not fill whole bytes. The decoder does not read them.</summary>
internal static class PackedTiff
{
    private const int BitsPerSample = 258;
    private const int EntryBytes = 12;

    /// <summary>Why such a file is not read, and how to convert it; null for any other content.</summary>
    public static string? RemedyOf(ReadOnlySpan<byte> content) =>
        BitsOf(content) is > 8 and < 16 and var bits
            ? $"its pixels are packed in {bits} bits; save it with 16 bits, or convert it with ImageMagick: mogrify -depth 16 FILE"
            : null;

    private static long BitsOf(ReadOnlySpan<byte> content)
    {
        if (!content.StartsWith("II*\0"u8) && !content.StartsWith("MM\0*"u8))
        {
            return 0;
        }

        var table = NumberAt(content, 4, 4);
        var end = Math.Min(content.Length, table + 2 + (EntryBytes * NumberAt(content, table, 2)));
        for (var entry = table + 2; entry < end; entry += EntryBytes)
        {
            if (NumberAt(content, entry, 2) == BitsPerSample)
            {
                // An entry holds the bits of up to two channels itself, and otherwise their place.
                return NumberAt(content, NumberAt(content, entry + 4, 4) <= 2 ? entry + 8 : NumberAt(content, entry + 8, 4), 2);
            }
        }

        return 0;
    }

    // Zero beyond the end of the file.
    private static long NumberAt(ReadOnlySpan<byte> content, long start, int bytes)
    {
        var number = 0L;
        for (var at = 0; at < bytes && start + bytes <= content.Length; at++)
        {
            number = (number << 8) | content[(int)start + (content[0] == 'M' ? at : bytes - 1 - at)];
        }

        return number;
    }
}
