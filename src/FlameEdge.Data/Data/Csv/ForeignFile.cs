namespace FlameEdge.Data.Csv;

/// <summary>Names files that are often given as csv by mistake.</summary>
internal static class ForeignFile
{
    private static readonly (byte[] Start, string Name)[] s_known =
    [
        ([0xD0, 0xCF, 0x11, 0xE0], "an old Excel workbook (.xls)"),
        ([0x93, .. "NUMPY"u8], "a NumPy array (.npy)"),
        ([0x89, .. "HDF"u8], "an HDF5 file"),
        ([.. "PAR1"u8], "a Parquet file"),
        ([.. "SQLite format 3"u8], "an SQLite database"),
        ([.. "%PDF"u8], "a PDF"),
        ([.. "{\\rtf"u8], "a rich text document"),
        ([.. "<!DOCTYPE"u8], "a web page"),
        ([.. "<html"u8], "a web page"),
    ];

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

        if (start.StartsWith("PK\u0003\u0004"u8))
        {
            return start.IndexOf("[Content_Types].xml"u8) >= 0 || start.IndexOf("xl/"u8) >= 0
                ? "an Excel workbook (.xlsx)"
                : "a zip archive";
        }

        return start.Contains((byte)0) ? "a binary file, or UTF-16 without a byte-order mark," : null;
    }
}
