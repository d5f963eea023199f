namespace FlameEdge.Data.Csv;

/// <summary>Decides by their numbers whether rows with a word such as <c>Total</c> are summaries. The word may be a name.</summary>
internal static class WordedSums
{
    /// <summary>A word in more rows is a name.</summary>
    public const int MostRows = 10_000;

    // The share of a column's range by which a rounded mean may differ.
    private const double MeanRounding = 0.002;

    /// <summary>The rows that sum up those since the last such row, or all before them, and the worded rows directly beside them.</summary>
    /// <param name="worded">The rows with such a word, ascending.</param>
    public static HashSet<int> Of(CsvTable table, IReadOnlyList<int> worded)
    {
        if (worded.Count is 0 or > MostRows)
        {
            return [];
        }

        Column[] columns = [.. table.NumericColumns.Select(static column => new Column(column.Values))];
        HashSet<int> found = [];
        var start = 0;
        foreach (var adjacent in worded.Index().GroupBy(static one => one.Item - one.Index, static one => one.Item))
        {
            int[] rows = [.. adjacent];
            foreach (var column in columns)
            {
                column.Take(start, rows[0]);
            }

            if (rows.Length <= SummaryRows.MostLines && Array.Exists(rows, row => IsSummary(columns, row)))
            {
                found.UnionWith(rows);
            }

            start = rows[^1] + 1;
        }

        // A few rows of a name may fit by chance.
        return 2 * found.Count >= worded.Count ? found : [];
    }

    private static bool IsSummary(Column[] columns, int row) =>
        columns.Count(column => column.Fits(row)) is > 0 and var fitting && 2 * fitting >= columns.Count(column => column.Has(row));

    private sealed class Column(NumberValues values)
    {
        private readonly Sums _all = new();
        private Sums _last = new();

        public void Take(int start, int end)
        {
            _last = new();
            foreach (var row in Enumerable.Range(start, end - start).Where(Has))
            {
                _last.Add(values[row]);
                _all.Add(values[row]);
            }
        }

        public bool Has(int row) => double.IsFinite(values[row]);

        public bool Fits(int row) => _last.Give(values[row]) || _all.Give(values[row]);
    }

    private sealed class Sums
    {
        private int _count;
        private double _sum;
        private double _size;
        private double _least = double.PositiveInfinity;
        private double _most = double.NegativeInfinity;

        public void Add(double value)
        {
            _count++;
            _sum += value;
            _size += Math.Abs(value);
            _least = Math.Min(_least, value);
            _most = Math.Max(_most, value);
        }

        // Both limits are 0 for a column of zeros, and that of the mean for any constant column. So these prove nothing.
        public bool Give(double value) =>
            _count >= SummaryRows.FewestValues
            && (
                Math.Abs(value - _sum) < SummaryRows.Rounding * _size || Math.Abs(value - (_sum / _count)) < MeanRounding * (_most - _least)
            );
    }
}
