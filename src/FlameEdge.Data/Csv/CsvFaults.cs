using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Csv;

/// <summary>Errors and warnings about a column that a job reads as numbers.</summary>
internal static class CsvFaults
{
    /// <summary>The error for a column name that the file does not have.</summary>
    public static DatasetException NoColumn(CsvTable table, string name) => NoColumn(table.Path, table.Columns, name);

    /// <summary>The error for a missing column, if only the file's column names are known.</summary>
    public static DatasetException NoColumn(string path, IReadOnlyList<string> names, string name) =>
        SourceFile.Fault(
            path,
            names switch
            {
                [var only] when !only.All(char.IsLetterOrDigit) => (DataText)(
                    $"there is no column '{PlainText.Short(name):shown}': each line is one field, such as '{PlainText.Short(only)}'; "
                    + $"remove quotes around whole lines, or name the separator: csv: {{ separator: ';' }}"
                ),
                ["column1", .., var last] when last == $"column{names.Count}" =>
                    $"there is no column '{PlainText.Short(name):shown}': without a header, the columns are "
                        + $"column1 to column{names.Count}; use these names, or name the header's line: csv: {{ header: 1 }}",
                var columns
                    when columns.Any(CsvLayout.IsNumber)
                        && !columns.Any(other => other.Contains(name, StringComparison.OrdinalIgnoreCase)) =>
                    $"there is no column '{PlainText.Short(name):shown}': the header has numbers in place of names "
                        + $"('{PlainText.Short(columns.First(CsvLayout.IsNumber))}'); write the column names above the rows, "
                        + $"or name their line: csv: {{ header: 3 }}; with header: none they are column1, column2 and so on",
                var columns =>
                    $"there is no column '{PlainText.Short(name):shown}'{FaultText.ColumnHint(name, [.. columns.Where(other => other.Length > 0)])}",
            }
        );

    /// <summary>The error for a record that has more or fewer fields than its header.</summary>
    public static DatasetException OtherWidth(CsvRecords records, int width) =>
        records.Fault(
            $"the line has {records.Count} fields, the header has {width}; complete the line or remove it; "
                + $"where numbers have decimal commas, separate the fields with semicolons"
        );

    /// <summary>The numbers of a column.</summary>
    /// <exception cref="DatasetException">The file lacks it, it holds mostly texts, or its numbers can be read in two ways.</exception>
    public static NumberColumn RequireNumbers(CsvTable table, string name)
    {
        var column = table.Numbers(name) ?? throw NoColumn(table, name);
        if (column.Odd.Count > 0 && !column.IsNumeric)
        {
            var category = column.Numbers == 0 ? $"; to learn from its texts, write {{ category: {name} }} under 'features'" : "";
            throw SourceFile.Fault(
                $"{table.Path}:{column.Odd.Line}",
                $"column '{name:shown}': '{column.Odd.First}' is not a finite number, and neither are {column.Odd.Count} of "
                    + $"{column.Odd.Count + column.Numbers} cells; name another column, or add such texts to 'csv.missing'{category:shown}"
            );
        }

        return RequireOneReading(table, column);
    }

    /// <summary>Returns the column if its decimal mark is unambiguous.</summary>
    /// <exception cref="DatasetException">The column's numbers can be read in two ways.</exception>
    public static NumberColumn RequireOneReading(CsvTable table, NumberColumn column) =>
        column.IsSettled
            ? column
            : throw SourceFile.Fault(
                $"{table.Path}:{column.Ambiguous.Line}",
                $"column '{column.Name:shown}' holds \"{column.Ambiguous.First}\", which can be read in two ways; "
                    + $"write csv: {{ decimal: ',' }} or csv: {{ decimal: '.' }} in the dataset"
            );

    /// <summary>The warnings about a column of numbers, one line each. Columns may have the same line: report it once.</summary>
    public static IEnumerable<DataText> Warnings(CsvTable table, NumberColumn column)
    {
        if (column.Odd.Count > 0)
        {
            yield return table.Shared.OfOdd(column)
                ?? (DataText)(
                    $"{table.Name:shown}:{column.Odd.Line}: column '{column.Name:shown}' holds \"{column.Odd.First}\"; "
                    + $"{Cells(column.Odd.Count, table):shown} no number and count as missing."
                );
        }

        if (column.Marked.Count > 0)
        {
            yield return table.Shared.OfMarked(column)
                ?? (DataText)(
                    $"{table.Name:shown}:{column.Marked.Line}: column '{column.Name:shown}' holds \"{column.Marked.First}\"; "
                    + $"{column.Marked.Count} of {table.Count} cells count as missing."
                );
        }

        if (column.WithoutUnit.Count > 0)
        {
            yield return $"{table.Name:shown}:{column.WithoutUnit.Line}: column '{column.Name:shown}' lacks the unit {column.Unit} in "
                + $"{column.WithoutUnit.Count} of {column.Numbers} numbers; all are read alike.";
        }
    }

    private static string Cells(int count, CsvTable table) => $"{count} of {table.Count} cells {(count == 1 ? "is" : "are")}";
}
