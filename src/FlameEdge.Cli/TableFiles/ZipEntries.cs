using System.IO.Compression;
using System.IO.Hashing;
using FlameEdge.Data;
using FlameEdge.Files;
using FlameEdge.Models.Description;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Finds and unpacks the table of a zip archive.</summary>
internal static class ZipEntries
{
    private static readonly string[] s_tables = [".csv", ".tsv", ".xlsx", ".xlsm", ".parquet"];

    // Beside a table, such files are usually its description.
    private static readonly string[] s_texts = [".txt", ".dat", ".data"];

    /// <summary>The only table. Several are rejected, because they may be devices, parts of one series, or unrelated.</summary>
    public static ZipArchiveEntry Choose(ZipArchive archive, ConvertedTable table)
    {
        ZipArchiveEntry[] files = [.. archive.Entries.Where(IsVisibleFile)];
        var tables = With(files, s_tables) is { Length: > 0 } found ? found : With(files, s_texts);
        var entry = tables switch
        {
            [] => throw SourceFile.Fault(table.Source, "it contains no CSV, .xlsx or Parquet file; unpack it, or export its table as CSV"),
            [{ IsEncrypted: true }] => throw SourceFile.Fault(table.Source, "the archive has a password; unpack it, and name its file"),
            [var only] => only,
            _ => throw SourceFile.Fault(table.Source, $"it contains several tables ({Listed(tables)}); unpack it, and name the files"),
        };
        TableLimits.RequireSize(table.Source, entry.Length);
        if (files.Length > 1)
        {
            table.AddNote($"{Listed([entry])} is read; these files are left out: {Listed(files.Except([entry]))}.");
        }

        return entry;
    }

    /// <summary>Unpacks an entry and compares its checksum, which .NET does not do.</summary>
    /// <param name="target">Null to check only.</param>
    public static void Unpack(ZipArchiveEntry entry, ScratchFile? target)
    {
        using var packed = entry.Open();
        using var content = new StoppableStream(packed, ReadingBudget.Current);
        var checksum = new Crc32();
        var buffer = new byte[1 << 16];
        while (content.Read(buffer) is > 0 and var read)
        {
            checksum.Append(buffer.AsSpan(0, read));
            target?.Append(buffer.AsSpan(0, read));
        }

        if (checksum.GetCurrentHashAsUInt32() != entry.Crc32)
        {
            throw new InvalidDataException("a checksum is wrong");
        }
    }

    private static bool IsVisibleFile(ZipArchiveEntry entry) =>
        !Array.Exists(entry.FullName.TrimStart('/').Split('/', '\\'), static name =>
            name is "" or "__MACOSX" or ['.', not '.', ..] or ['~', '$', ..]
        );

    private static ZipArchiveEntry[] With(ZipArchiveEntry[] files, string[] extensions) =>
        Array.FindAll(files, file => extensions.Contains(Path.GetExtension(file.Name), StringComparer.OrdinalIgnoreCase));

    private static string Listed(IEnumerable<ZipArchiveEntry> entries) =>
        FaultText.Listed(entries.Select(static entry => entry.FullName), most: 5);
}
