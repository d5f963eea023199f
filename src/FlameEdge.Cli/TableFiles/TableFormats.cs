using System.IO.Compression;
using FlameEdge.Data;
using FlameEdge.Data.Csv;
using FlameEdge.Diagnostics;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Chooses the reader of a file by its content.</summary>
internal static class TableFormats
{
    /// <summary>The usual extensions of the formats.</summary>
    public static IReadOnlyList<string> Extensions { get; } = [".xlsx", ".xlsm", ".zip", ".parquet"];

    /// <summary>True if a path ends in one of <see cref="Extensions"/>.</summary>
    public static bool HasExtension(string path) => Extensions.Contains(Path.GetExtension(path), StringComparer.OrdinalIgnoreCase);

    /// <summary>True if the file starts like one of the formats.</summary>
    public static bool IsKnown(SafeFileHandle file) => StartsWith(file, ForeignFile.ZipStart) || StartsWith(file, ForeignFile.ParquetStart);

    /// <summary>Converts a file, and closes it.</summary>
    /// <exception cref="DatasetException">The file is broken, too large, or has no table.</exception>
    public static ConvertedTable Convert(SafeFileHandle file, string path)
    {
        var table = new ConvertedTable(path);
        try
        {
            Write(file, table, isInArchive: false);
            return table;
        }
        catch (Exception error)
        {
            table.Dispose();
            if (error is FlameEdgeException or OperationCanceledException or OutOfMemoryException)
            {
                throw;
            }

            // The libraries throw exceptions of many types for broken files.
            var cause = error.Message.ReplaceLineEndings(" ").TrimEnd('.');
            throw SourceFile.Fault(
                path,
                $"the file is broken, or its form is not supported ({cause}); fetch it again, or export it as CSV",
                error
            );
        }
    }

    private static void Write(SafeFileHandle handle, ConvertedTable table, bool isInArchive)
    {
        using var file = new BlockingFile(handle);
        if (StartsWith(handle, ForeignFile.ParquetStart))
        {
            ParquetTable.Write(file, table);
            return;
        }

        using var archive = new ZipArchive(file, ZipArchiveMode.Read, leaveOpen: true);
        if (isInArchive || WorkbookTable.IsWorkbook(archive))
        {
            WorkbookTable.Write(file, archive, table);
            return;
        }

        var entry = ZipEntries.Choose(archive, table);
        using var inner = HasExtension(entry.Name) ? TableLimits.ScratchFor(table.Source) : null;
        ZipEntries.Unpack(entry, inner ?? table.Text);
        if (inner is not null)
        {
            Write(inner.Handle, table, isInArchive: true);
        }
    }

    private static bool StartsWith(SafeFileHandle file, ReadOnlySpan<byte> known)
    {
        Span<byte> start = stackalloc byte[known.Length];
        return start[..RandomAccess.Read(file, start, 0)].SequenceEqual(known);
    }
}
