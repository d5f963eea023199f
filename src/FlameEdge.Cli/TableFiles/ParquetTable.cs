using FlameEdge.Data;
using FlameEdge.Models.Description;
using Parquet;
using Parquet.Schema;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Reads a Parquet file, one row group at a time.</summary>
internal static class ParquetTable
{
    /// <summary>Writes a header and all rows.</summary>
    public static void Write(BlockingFile file, ConvertedTable table) => WriteAsync(file, table).GetAwaiter().GetResult();

    private static async Task WriteAsync(BlockingFile file, ConvertedTable table)
    {
        await using var reader = await ParquetReader.CreateAsync(file, new ParquetOptions { TreatByteArrayAsString = true });
        ParquetColumn[] columns = [.. reader.Schema.DataFields.Select(ParquetColumn.Of).OfType<ParquetColumn>()];
        if (columns.Length == 0)
        {
            throw SourceFile.Fault(table.Source, "no column holds single numbers, texts or times; give each value a column of its own");
        }

        Check(reader, columns, table.Source);
        string[] others = [.. reader.Schema.DataFields.Where(static field => ParquetColumn.Of(field) is null).Select(NameOf)];
        if (others.Length > 0)
        {
            table.AddNote($"these columns hold no single numbers, texts or times, and are left out: {FaultText.Listed(others, most: 5)}.");
        }

        if (Array.FindAll(columns, static column => column.IsAssumedUtc) is [_, ..] times)
        {
            var names = FaultText.Listed(times.Select(static column => NameOf(column.Field)), most: 5);
            table.AddNote(
                $"the times in {names} have the type INT96, which names no zone. They count as UTC, as Spark and Hive write them."
            );
        }

        CellWriter.Write(RowsOf(file, reader, columns), table);
    }

    private static void Check(ParquetReader reader, ParquetColumn[] columns, string path)
    {
        var groups = reader.Metadata?.RowGroups ?? [];
        var rows = groups.Sum(static group => (double)group.NumRows);
        TableLimits.RequireRows(path, rows, rows * columns.Length);
        TableLimits.RequireSize(path, groups.Sum(static group => (double)group.TotalByteSize));
        var rowBytes = columns.Sum(static column => column.CellBytes);
        foreach (var group in groups)
        {
            TableLimits.RequireMemory(path, "a row group", ((double)group.NumRows * rowBytes) + group.TotalByteSize);
        }
    }

    private static IEnumerable<object?[]> RowsOf(Stream file, ParquetReader reader, ParquetColumn[] columns)
    {
        yield return [.. columns.Select(static column => NameOf(column.Field))];
        for (var index = 0; index < reader.RowGroupCount; index++)
        {
            using var group = reader.OpenRowGroupReader(index);
            var cells = group.RowCount == 0 ? [] : Array.ConvertAll(columns, column => column.Read(file, group));
            for (var row = 0L; row < group.RowCount; row++)
            {
                yield return Array.ConvertAll(cells, static next => next());
            }
        }
    }

    // An index without a name gets this one from pandas. Row numbers must not become a feature, but times are needed.
    private static string NameOf(DataField field) =>
        field.Name.StartsWith("__index_level_", StringComparison.Ordinal) && field.ClrType != typeof(DateTime)
            ? string.Empty
            : string.Join('.', field.Path.ToList());
}
