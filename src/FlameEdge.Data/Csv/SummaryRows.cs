using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv;

/// <summary>Recognises the lines that a spreadsheet adds to its rows, such as <c>Total</c> or <c>Average</c>.</summary>
internal static class SummaryRows
{
    // A short file has its own summary among its first rows.
    private const int MostLines = 6;

    // Fewer values, or values of both signs, may add up to the last one by chance.
    private const int FewestValues = 10;
    private const double Rounding = 1e-4;

    private static readonly string[] s_sums = ["total", "totals", "grand total", "subtotal", "sum", "summe", "gesamt", "somme", "totale"];
    private static readonly string[] s_others = "average avg mean median min minimum max maximum count mittelwert moyenne promedio".Split(
        ' '
    );
    private static readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> s_words = new HashSet<string>(
        [.. s_sums, .. s_others],
        StringComparer.OrdinalIgnoreCase
    ).GetAlternateLookup<ReadOnlySpan<char>>();

    /// <summary>What the first column of these rows holds. It decides whether a word such as <c>max</c> can be a class there.</summary>
    public static FirstColumn FirstColumnOf(IEnumerable<string[]> rows)
    {
        var cells = rows.Select(static row => row[0]).Where(static cell => cell.Length > 0).ToList();
        cells = cells[..^Math.Min(MostLines, cells.Count / 2)];
        if (!cells.TrueForAll(static cell => CsvLayout.IsNumber(cell) || TimeStamps.IsTime(cell)))
        {
            return FirstColumn.Texts;
        }

        var repeats = 2 * cells.Distinct(StringComparer.Ordinal).Count() <= cells.Count;
        return repeats && cells.TrueForAll(static cell => CsvLayout.IsNumber(cell)) ? FirstColumn.Levels : FirstColumn.Values;
    }

    /// <summary>The last row if it holds the sum of a column, although no word marks it; otherwise -1.</summary>
    public static int SumRowOf(CsvTable table) => table.NumericColumns.Any(EndsWithSum) ? table.Count - 1 : -1;

    /// <summary>A line that reports the row of <see cref="SumRowOf"/>; none if there is no such row.</summary>
    public static IEnumerable<DataText> NotesOf(CsvTable table)
    {
        if (table.SumRow >= 0)
        {
            yield return $"{table.Name:shown}:{table.LineOf(table.SumRow)}: this line sums up other rows, and is not learned or scored.";
        }
    }

    /// <summary>True for a record with such a word in its first cell, and nothing but numbers beside it.</summary>
    public static bool IsOne(CsvRecords records, FirstColumn first)
    {
        // This runs for every row.
        if (records.Raw(0) is [] or [>= '0' and <= '9' or '-', ..] || !s_words.TryGetValue(records[0].TrimEnd(':'), out var word))
        {
            return false;
        }

        string[] cells = [.. Enumerable.Range(1, records.Count - 1).Select(column => records[column].ToString())];
        return Array.Exists(cells, CsvLayout.IsNumber)
            && Array.TrueForAll(cells, static cell => cell.Length == 0 || CsvLayout.IsNumber(cell))
            && (first == FirstColumn.Values || (s_sums.Contains(word) && (first == FirstColumn.Levels || cells.Contains(string.Empty))));
    }

    private static bool EndsWithSum(NumberColumn column)
    {
        var last = column.Values[column.Values.Count - 1];
        var shares = Enumerable
            .Range(0, column.Values.Count - 1)
            .Select(row => column.Values[row])
            .Where(static value => double.IsFinite(value) && value != 0)
            .Select(value => value / last);
        return shares.All(static share => share is > 0 and < 1) && shares.Count() >= FewestValues && Math.Abs(shares.Sum() - 1) <= Rounding;
    }
}
