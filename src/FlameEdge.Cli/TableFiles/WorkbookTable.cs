using System.IO.Compression;
using System.Text;
using ExcelDataReader;
using FlameEdge.Data;
using FlameEdge.Models.Description;

namespace FlameEdge.Cli.TableFiles;

/// <summary>Reads the first visible sheet with a table from an Excel workbook.</summary>
internal static class WorkbookTable
{
    // Excel's own limit.
    private const int MaxRows = 1 << 20;

    // A sheet with fewer rows of numbers may be a cover sheet or a summary. It is taken only if no sheet has more.
    private const int RowsOfTable = 20;

    // The memory for each byte of XML that the library keeps as objects.
    private const int MemoryPerByte = 4;

    // Sheets pack to about a tenth. A part that packs this much better may be one huge cell, which is loaded at once.
    private const int UnusualRatio = 200;

    /// <summary>True if the archive is a workbook.</summary>
    public static bool IsWorkbook(ZipArchive archive) =>
        archive.Entries.Any(static entry =>
            entry.FullName.Replace('\\', '/').StartsWith("xl/workbook", StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Writes each row of the sheet as the line with the same number.</summary>
    public static void Write(Stream file, ZipArchive archive, ConvertedTable table)
    {
        Check(archive, table.Source);

        // The library's configuration asks for Windows-1252.
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        file.Position = 0;
        using var reader = ExcelReaderFactory.CreateOpenXmlReader(file, new() { LeaveOpen = true, SinglePassMode = true });
        var sheet = ChooseSheet(reader, table);
        reader.Reset();
        for (var skipped = 0; skipped < sheet; skipped++)
        {
            reader.NextResult();
        }

        CellWriter.Write(RowsOf(reader, table.Source), table);
    }

    private static void Check(ZipArchive archive, string path)
    {
        TableLimits.RequireSize(path, archive.Entries.Sum(static entry => (double)entry.Length));
        TableLimits.RequireMemory(
            path,
            "its texts and styles",
            archive.Entries.Where(IsLoadedAtOnce).Sum(static entry => (double)entry.Length) * MemoryPerByte
        );
        foreach (var entry in archive.Entries)
        {
            ZipEntries.Unpack(entry, target: null);
        }
    }

    private static bool IsLoadedAtOnce(ZipArchiveEntry entry) =>
        entry.Name.Contains("sharedStrings", StringComparison.OrdinalIgnoreCase)
        || entry.Name.Contains("styles", StringComparison.OrdinalIgnoreCase)
        || entry.Length / UnusualRatio > entry.CompressedLength;

    private static int ChooseSheet(IExcelDataReader reader, ConvertedTable table)
    {
        List<(int Index, string Name, int Rows)> sheets = [];
        for (var index = 0; index < reader.ResultsCount; index++)
        {
            var start = RowsOf(reader, table.Source).Where(static row => row.Length > 0).Take(TableStart.Rows).Select(IsOfTable).ToList();
            if (start.Count > 0)
            {
                var isHidden = reader.VisibleState?.EndsWith("hidden", StringComparison.OrdinalIgnoreCase) == true;
                sheets.Add((index, reader.Name, isHidden ? -1 : Math.Min(RowsOfTable, start.Count(static isOfTable => isOfTable))));
            }

            reader.NextResult();
        }

        var chosen =
            sheets.Count > 0
                ? sheets.MaxBy(static sheet => sheet.Rows)
                : throw SourceFile.Fault(table.Source, "all sheets are empty; a header row with the column names is expected");
        if (sheets.Count > 1)
        {
            var others = FaultText.Listed(sheets.Where(sheet => sheet.Index != chosen.Index).Select(static sheet => sheet.Name), most: 5);
            table.AddNote($"sheet '{chosen.Name}' is read; these are left out: {others}. To use one, save it as a file of its own.");
        }

        return chosen.Index;
    }

    private static bool IsOfTable(object?[] row) =>
        row.Count(static cell => cell is not null) > 1 && Array.Exists(row, TableStart.IsNumber);

    // A row ends with its last filled cell.
    private static IEnumerable<object?[]> RowsOf(IExcelDataReader reader, string path)
    {
        var budget = ReadingBudget.Current;
        var cells = 0L;
        for (var count = 1; reader.Read(); count++)
        {
            budget.ThrowIfStopped();
            var width =
                count <= MaxRows
                    ? reader.FieldCount
                    : throw SourceFile.Fault(
                        path,
                        $"a sheet has more than {MaxRows} rows, which is Excel's limit; split it, or export it as CSV"
                    );
            cells += width;
            TableLimits.RequireRows(path, count, cells);
            while (width > 0 && CellOf(reader, width - 1) is null)
            {
                width--;
            }

            object?[] row = width == 0 ? [] : new object?[width];
            for (var column = 0; column < width; column++)
            {
                row[column] = CellOf(reader, column);
            }

            yield return row;
        }
    }

    private static object? CellOf(IExcelDataReader reader, int column) =>
        reader.GetValue(column) switch
        {
            "" => null,
            bool isTrue => isTrue ? "TRUE" : "FALSE",
            // Excel stores a time of day on day zero of its calendar, which starts in 1900 or 1904.
            DateTime time when time is { Year: 1899, Month: 12, Day: >= 30 } or { Year: 1904, DayOfYear: 1 } => time.TimeOfDay,
            var value => value,
        };
}
