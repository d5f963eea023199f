using FlameEdge.Data;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Converts each file once, because a command reads it several times. The oldest texts make room for new ones.</summary>
internal static class ConvertedTables
{
    // Each text is an open file, and some systems allow a process only 1024.
    private const int MaxTables = 512;

    // Only one file is converted at a time, so the limit on memory holds for the process.
    private static readonly Lock s_lock = new();
    private static readonly OrderedDictionary<(string Path, long Length, DateTime Written), ConvertedTable> s_tables = [];

    /// <summary>The CSV text of a workbook, a zip archive or a Parquet file, which it may close; null for other files.</summary>
    public static ConvertedText? Open(FileStream file, string path)
    {
        if (!file.CanSeek || !TableFormats.IsKnown(file.SafeFileHandle))
        {
            return null;
        }

        var key = (Path.GetFullPath(path), file.Length, File.GetLastWriteTimeUtc(file.SafeFileHandle));
        lock (s_lock)
        {
            if (!s_tables.TryGetValue(key, out var table))
            {
                MakeRoom();
                table = TableFormats.Convert(file.SafeFileHandle, path);
                s_tables.Add(key, table);
            }

            return table.Open();
        }
    }

    private static void MakeRoom()
    {
        while (s_tables.Count >= MaxTables || s_tables.Values.Sum(static table => table.Text.Length) > TableLimits.UnpackedBytes)
        {
            s_tables.GetAt(0).Value.Dispose();
            s_tables.RemoveAt(0);
        }
    }
}
