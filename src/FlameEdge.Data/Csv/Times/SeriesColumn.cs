using FlameEdge.Diagnostics;

namespace FlameEdge.Data.Csv.Times;

/// <summary>A column that distinguishes several series in one file, such as <c>tag</c> beside time and value.</summary>
/// <param name="Name">The column.</param>
/// <param name="Values">Its first different texts.</param>
internal sealed record SeriesColumn(string Name, IReadOnlyList<string> Values)
{
    /// <summary>The maximum number of row pairs that <see cref="Between"/> needs.</summary>
    public const int PairsLookedAt = 2000;

    // Enough rows to see each of a few hundred series several times.
    private const int RowsLookedAt = 2048;

    // A longer series is sampled in so many blocks of rows, and turns are searched for at so many places.
    private const int Blocks = 16;

    // Series that begin within so many rows begin together.
    private const int RowsOfBeginning = 32;

    private const int ValuesShown = 3;

    /// <summary>
    /// Finds a column with few distinct values that differs within nearly all given pairs of rows; null if there is none.
    /// </summary>
    public static SeriesColumn? Between(TimedRows rows, IReadOnlyList<(int First, int Second)> pairs)
    {
        var cells = rows.Table.CellsOf(pairs.SelectMany(static pair => new[] { pair.First, pair.Second })).ToDictionary();
        var known = pairs.Where(pair => cells.ContainsKey(pair.First) && cells.ContainsKey(pair.Second)).ToList();
        var found =
            from column in Unused(rows)
            let values = cells.OrderBy(static row => row.Key).Select(row => row.Value[column]).Distinct(StringComparer.Ordinal).ToList()
            let differing = known.Count(pair => cells[pair.First][column] != cells[pair.Second][column])
            where differing > 0 && differing * 10 >= known.Count * 9 && values.Count * 2 <= cells.Count
            orderby values.TrueForAll(CsvLayout.IsNumber), differing descending
            select new SeriesColumn(rows.Table.Columns[column], values);
        return found.FirstOrDefault();
    }

    /// <summary>The column whose series alternate in some rows, from the start or from a later row; null if there is none.</summary>
    /// <param name="rows">The file.</param>
    /// <param name="series">Some of its rows, in the file's order.</param>
    public static SeriesColumn? TakingTurns(TimedRows rows, int[] series)
    {
        var names = rows.Table.Columns;
        int[] columns =
        [
            .. Unused(rows).Where(at => SeriesTurns.IsId(names[at]) || rows.Table.Numbers(names[at]) is not { IsNumeric: true }),
        ];

        // A row that repeats the time and the value of another one, with another remark, is no turn of a second series.
        var distinct = SampleOf(series).DistinctBy(row => (rows.Times[row], rows.Labels is [var label, ..] ? label[row] : 0));
        var sample = rows.Table.CellsOf(columns.Length == 0 ? [] : distinct).OrderBy(row => rows.Times[row.Row]).ToList();
        var found =
            from column in columns
            let cells = sample.ConvertAll(row => row.Cells[column])
            let values = cells.Distinct(StringComparer.Ordinal).ToList()
            where values.Where(static value => value.Length > 0).Take(ValuesShown).Any(value => SeriesTurns.MayName(names[column], value))
            let codes = values.Index().ToDictionary(static value => value.Item, static value => value.Index, StringComparer.Ordinal)
            let order = sample.Zip(cells, (row, cell) => (row.Row, Series: codes[cell])).ToArray()
            where Beginnings(order, SeriesTurns.IsId(names[column])).Exists(some => SeriesTurns.AreIn(rows, order[some], static _ => true))
            select new SeriesColumn(names[column], values);
        return found.FirstOrDefault();
    }

    /// <summary>True if a condition of <c>rows.where</c> chooses one of several series, and not some rows of one series.</summary>
    /// <param name="rows">The file.</param>
    /// <param name="series">Some of its rows, in the file's order.</param>
    /// <param name="column">The column of the condition.</param>
    /// <param name="text">The text that the condition requires.</param>
    public static bool IsChosenBy(TimedRows rows, int[] series, TextColumn column, string text)
    {
        var matching = column.Matching(text);
        var sorted = rows.AreRising(series) ? series : rows.Sorted(series);
        var shared = rows.EqualTimes(sorted).Where(group => !Array.TrueForAll(group, Matches)).Sum(group => group.Count(Matches));
        var followEachOther = Changes(sorted) > (4L * Changes(series)) + 4;
        return (shared > 1 && shared * 10L > series.Count(Matches))
            || followEachOther
            || (
                SeriesTurns.MayName(column.Name, text)
                && SeriesTurns.AreIn(rows, Array.ConvertAll(sorted, row => (row, column.Code(row))), code => matching[code])
            );

        bool Matches(int row) => matching[column.Code(row)];

        int Changes(int[] order) => order.Zip(order.Skip(1)).Count(pair => Matches(pair.First) != Matches(pair.Second));
    }

    /// <summary>Advice on how to choose a series in a job, or on how to prepare a file for prediction.</summary>
    public DataText Advice(bool isPredicted)
    {
        DataText name = $"Column '{PlainText.Short(Name):shown}' tells the series apart.";
        if (isPredicted)
        {
            return $"{name} Give a file with the rows of one series";
        }

        var shown = Values.Where(static value => value.Length > 0).Take(ValuesShown).Select(static value => PlainText.Short(value));
        var first = shown.First();
        var values = string.Join(", ", shown) + (Values.Count > ValuesShown ? ", …" : string.Empty);
        DataText where = $"rows: {{ where: {{ {Name:shown}: {first} }} }}";
        DataText partition = $"partition: {{ kind: column, column: {Name:shown}, values: [{values}] }}";
        return $"{name} Choose one with {where}, or make a dataset of each with {partition}";
    }

    // The first block is at the start, and the last one at the end.
    private static IEnumerable<int> SampleOf(int[] series) =>
        series.Length <= Blocks * RowsLookedAt
            ? series
            : Enumerable
                .Range(0, Blocks)
                .SelectMany(block => series.Skip((int)((long)block * (series.Length - RowsLookedAt) / (Blocks - 1))).Take(RowsLookedAt));

    // The rows from the start, and from each series that joins later. The series are numbered in the order of their first rows.
    private static List<Range> Beginnings((int Row, int Series)[] order, bool isId)
    {
        List<Range> found = [new(0, Math.Min(order.Length, RowsLookedAt))];
        var newest = 0;
        for (var at = 0; at < order.Length && found.Count < Blocks; at++)
        {
            if (order[at].Series > newest && at >= found[^1].Start.Value + RowsOfBeginning)
            {
                // A sensor may leave again. In other columns, a few rows that take turns are more likely a state that flickers.
                var own = order[at].Series;
                var last = Math.Min(order.Length, at + RowsLookedAt) - 1;
                found.Add(at..(1 + (isId ? Array.FindLastIndex(order, last, row => row.Series == own) : last)));
            }

            newest = Math.Max(newest, order[at].Series);
        }

        return found;
    }

    private static IEnumerable<int> Unused(TimedRows rows)
    {
        HashSet<string> used = [string.Empty, .. rows.Used.Select(rows.Table.NameLike)];
        return Enumerable.Range(0, rows.Table.Columns.Count).Where(column => !used.Contains(rows.Table.Columns[column]));
    }
}
