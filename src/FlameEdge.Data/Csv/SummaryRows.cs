using FlameEdge.Data.Csv.Times;
using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv;

/// <summary>Recognises the lines that a spreadsheet adds to its rows, such as <c>Total</c> or <c>Average</c>.</summary>
internal static class SummaryRows
{
    /// <summary>The most lines of one summary. A short file has them among its first rows.</summary>
    public const int MostLines = 6;

    /// <summary>Fewer values may add up to another one by chance.</summary>
    public const int FewestValues = 10;

    /// <summary>The share of a sum that rounding may change.</summary>
    public const double Rounding = 1e-4;

    // A sum above its rows, or of values with both signs, must be far larger than each of them.
    private const double SmallShare = 0.1;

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

    /// <summary>The rows that their numbers show to be summaries. Without a word, only the last or first row can be one.</summary>
    /// <param name="worded">The ascending rows for which <see cref="HasWord"/> holds.</param>
    public static HashSet<int> SumRowsOf(CsvTable table, IReadOnlyList<int> worded)
    {
        var rows = WordedSums.Of(table, worded);
        int[] ends = [table.Count - 1, 0];
        return rows.Count > 0 ? rows : [.. ends.Where(row => table.NumericColumns.Any(column => IsSum(column.Values, row))).Take(1)];
    }

    /// <summary>A line that reports the rows of <see cref="SumRowsOf"/>; none if there is no such row.</summary>
    public static IEnumerable<DataText> NotesOf(CsvTable table)
    {
        if (table.SumRows.Count > 0)
        {
            var line = table.SumRows.Min(table.LineOf);
            var more = table.SumRows.Count > 1 ? $" Such lines: {table.SumRows.Count}." : string.Empty;
            yield return $"{table.Name:shown}:{line}: this line sums up other rows, and is not learned or scored.{more}";
        }
    }

    /// <summary>True for a record with such a word in its first cell.</summary>
    public static bool HasWord(CsvRecords records) => WordOf(records) is not null;

    /// <summary>True for a record with such a word in its first cell, and nothing but numbers beside it.</summary>
    public static bool IsOne(CsvRecords records, FirstColumn first)
    {
        if (WordOf(records) is not { } word)
        {
            return false;
        }

        string[] cells = [.. Enumerable.Range(1, records.Count - 1).Select(column => records[column].ToString())];
        return Array.Exists(cells, CsvLayout.IsNumber)
            && Array.TrueForAll(cells, static cell => cell.Length == 0 || CsvLayout.IsNumber(cell))
            && (first == FirstColumn.Values || (s_sums.Contains(word) && (first == FirstColumn.Levels || cells.Contains(string.Empty))));
    }

    // This runs for every row.
    private static string? WordOf(CsvRecords records) =>
        records.Raw(0) is not ([] or [>= '0' and <= '9' or '-', ..]) && s_words.TryGetValue(records[0].TrimEnd(':'), out var word)
            ? word
            : null;

    private static bool IsSum(NumberValues values, int row)
    {
        var shares = Enumerable
            .Range(0, values.Count)
            .Where(other => other != row && double.IsFinite(values[other]) && values[other] != 0)
            .Select(other => values[other] / values[row]);
        var areParts =
            shares.All(static share => Math.Abs(share) < SmallShare) || (row > 0 && shares.All(static share => share is > 0 and < 1));
        return areParts && shares.Count() >= FewestValues && Math.Abs(shares.Sum() - 1) <= Rounding;
    }
}
