using FlameEdge.Data;
using FlameEdge.Files;

namespace FlameEdge.Cli.TableFiles;

/// <summary>The limits of docs/job-file.md. A small packed file can hold more than fits into memory or onto the disk.</summary>
internal static class TableLimits
{
    /// <summary>The size of the unpacked content, and of its CSV text. A full sheet with 50 columns fits.</summary>
    public const long UnpackedBytes = 2000 * Megabyte;

    private const long Megabyte = 1_000_000;
    private const long MemoryBytes = 1000 * Megabyte;

    // More rows or cells of a usual length do not fit into UnpackedBytes.
    private const long Rows = 50_000_000;
    private const long Cells = 500_000_000;

    /// <summary>A temporary file for the unpacked content of a file. It rejects content that is too large.</summary>
    public static ScratchFile ScratchFor(string path)
    {
        var folder = Path.GetTempPath();
        return new(folder, Unwritable) { RequireSize = bytes => RequireSize(path, bytes) };

        Exception Unwritable(Exception error) =>
            SourceFile.Fault(path, $"it cannot be unpacked in {folder} ({error.Message}); name a folder with enough room in TMPDIR", error);
    }

    /// <summary>Rejects content that is too large.</summary>
    public static void RequireSize(string path, double bytes)
    {
        if (bytes > UnpackedBytes)
        {
            throw SourceFile.Fault(path, $"it unpacks to more than {UnpackedBytes / Megabyte} MB; split it, or give the table as CSV");
        }
    }

    /// <summary>Rejects a table with too many rows or cells. Empty ones count.</summary>
    public static void RequireRows(string path, double rows, double cells)
    {
        if (rows > Rows || cells > Cells)
        {
            throw SourceFile.Fault(path, $"it has more than {Rows} rows or {Cells} cells; split it, or give the table as CSV");
        }
    }

    /// <summary>Rejects a part that a library would load at once, if it is too large.</summary>
    public static void RequireMemory(string path, string part, double bytes)
    {
        var room = Math.Min(MemoryBytes, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / 2);
        if (bytes > room)
        {
            throw SourceFile.Fault(
                path,
                $"{part:shown} would need more than {room / Megabyte} MB of memory; split the file, or give the table as CSV"
            );
        }
    }
}
