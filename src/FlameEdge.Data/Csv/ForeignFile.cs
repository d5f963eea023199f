namespace FlameEdge.Data.Csv;

/// <summary>Names files that are often given as csv by mistake.</summary>
internal static class ForeignFile
{
    private static readonly (byte[] Start, string Name)[] s_known =
    [
        ([0xD0, 0xCF, 0x11, 0xE0], "an old Excel workbook (.xls), or one with a password,"),
        ([0x93, .. "NUMPY"u8], "a NumPy array (.npy)"),
        ([0x89, .. "HDF"u8], "an HDF5 file"),
        ([.. ParquetStart], "a Parquet file"),
        ([.. "SQLite format 3"u8], "an SQLite database"),
        ([.. "%PDF"u8], "a PDF"),
        ([.. "{\\rtf"u8], "a rich text document"),
        ([.. "<!DOCTYPE"u8], "a web page"),
        ([.. "<html"u8], "a web page"),
    ];

    /// <summary>The first bytes of a zip archive, and so of a workbook.</summary>
    public static ReadOnlySpan<byte> ZipStart => "PK\u0003\u0004"u8;

    /// <summary>The first bytes of a Parquet file. The last one distinguishes it from a text whose first column is PAR1.</summary>
    public static ReadOnlySpan<byte> ParquetStart => "PAR1\u0015"u8;

    /// <summary>What to do with a file that <see cref="NameOf"/> has named.</summary>
    public static string RemedyFor(ReadOnlySpan<byte> start) =>
        ConvertedText.Converter is null && (start.StartsWith(ZipStart) || start.StartsWith(ParquetStart))
            ? "export it as CSV, or use the tool flame-edge, which reads this format"
            : "export it as CSV";

    /// <summary>Names the type of a file from its first bytes; null if it may be text.</summary>
    public static string? NameOf(ReadOnlySpan<byte> start)
    {
        foreach (var (known, name) in s_known)
        {
            if (start.StartsWith(known))
            {
                return name;
            }
        }

        if (start.StartsWith(ZipStart))
        {
            return start.IndexOf("[Content_Types].xml"u8) >= 0 || start.IndexOf("xl/"u8) >= 0
                ? "an Excel workbook (.xlsx)"
                : "a zip archive";
        }

        return start.Contains((byte)0) ? "a binary file, or UTF-16 without a byte-order mark," : null;
    }
}
