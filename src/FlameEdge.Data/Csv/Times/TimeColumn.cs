using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv.Times;

/// <summary>Finds the column with time stamps if a job names none.</summary>
internal static class TimeColumn
{
    private const int RowsLookedAt = 20;

    /// <summary>
    /// Returns the only column with time stamps, and whether <see cref="Models.Description.DataRules.Former"/> would miss it.
    /// </summary>
    /// <exception cref="DatasetException">No column has time stamps, or several do.</exception>
    public static (string Name, bool DependsOnRules) Find(CsvTable table)
    {
        NumberColumn[] columns = [.. table.Columns.Where(static name => name.Length > 0).Select(table.Numbers).OfType<NumberColumn>()];
        var found = Array.FindAll(columns, static column => ColumnUse.WhyNot(column) == ColumnUse.TimeStamp);
        var looksCloser = found.Length == 0 && !table.HasFormerRules;
        if (looksCloser)
        {
            var start = table.CellsOf(Enumerable.Range(0, Math.Min(table.Count, RowsLookedAt))).ToList();
            found = Array.FindAll(columns, column =>
                column.IsNumeric ? HasStamps(column) : start.Count(row => IsTime(row.Cells[column.Index])) * 2 > start.Count
            );
        }

        if (found is [var only])
        {
            return (only.Name, looksCloser);
        }

        var names = string.Join(", ", found.Select(static column => Excerpt.Of(column.Name)));
        throw SourceFile.Fault(
            table.Path,
            found.Length == 0
                ? DataText.Of(
                    "no column holds time stamps, and 'ahead' and 'lags' need them; "
                        + "name the columns, such as time: at, or time: [year, month, day, hour]"
                )
                : $"several columns hold time stamps ({names:shown}); name one, such as time: {found[0].Name:shown}"
        );
    }

    /// <summary>All columns with time stamps, dates or times of day, in the file's order.</summary>
    public static IEnumerable<NumberColumn> All(CsvTable table)
    {
        var start = table.CellsOf(Enumerable.Range(0, Math.Min(table.Count, RowsLookedAt))).ToList();
        return table
            .Columns.Where(static name => name.Length > 0)
            .Select(table.Numbers)
            .OfType<NumberColumn>()
            .Where(column =>
                column.IsNumeric
                    ? ColumnUse.WhyNot(column) == ColumnUse.TimeStamp || HasStamps(column)
                    : start.Count(row => IsTime(row.Cells[column.Index])) * 2 > start.Count
            );
    }

    private static bool IsTime(string cell) => cell.Any(char.IsAsciiDigit) && TimeStamps.IsTime(cell);

    private static bool HasStamps(NumberColumn column)
    {
        var values = column.Values.ToArray();
        if (TimeNumbers.OfStamps(values) is not { } times)
        {
            // A counter can look like the day numbers of a spreadsheet, so such a column must also have a name like "time".
            return ColumnUse.HasTimeName(column) && TimeNumbers.Of(values) != values;
        }

        var (rises, falls) = Stretches.StepsOf(times, ChosenRows.All(times.Length));
        return ColumnUse.HasTimeName(column) || (rises + falls > 0 && Math.Min(rises, falls) * 10L <= rises + falls);
    }
}
