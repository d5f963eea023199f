using System.Buffers.Binary;
using System.Runtime.InteropServices;
using System.Security.Cryptography;

namespace FlameEdge.Data.Csv.Times;

/// <summary>Finds rows that are equal to an earlier one in all columns, as in exports that overlap.</summary>
internal static class RepeatedRows
{
    /// <summary>Maps each repeated row to the first row that it repeats.</summary>
    /// <remarks>The table keeps only some columns. So the file is read again, but only if rows agree in time and label.</remarks>
    public static Dictionary<int, int> Of(TimedRows rows, IEnumerable<int[]> series)
    {
        var suspects = series
            .SelectMany(one => rows.EqualTimes(rows.Sorted(one)))
            .SelectMany(group => group.GroupBy(row => rows.Labels is [var label, ..] ? label[row] : 0))
            .Where(static alike => alike.Count() > 1)
            .SelectMany(static alike => alike);
        var firsts = new Dictionary<UInt128, int>();
        var repeated = new Dictionary<int, int>();
        foreach (var (row, cells) in rows.Table.CellsOf(suspects))
        {
            var hash = HashOf(cells);
            if (!firsts.TryAdd(hash, row))
            {
                repeated.Add(row, firsts[hash]);
            }
        }

        return repeated;
    }

    // A hash takes 16 bytes a row, however long the row is.
    private static UInt128 HashOf(IReadOnlyList<string> cells)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(MemoryMarshal.AsBytes(string.Join('\0', cells).AsSpan()), hash);
        return BinaryPrimitives.ReadUInt128LittleEndian(hash);
    }
}
