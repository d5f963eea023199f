using System.Runtime.InteropServices;
using FlameEdge.Models.Description;

namespace FlameEdge.Data;

/// <summary>The failed reads among the rows of a table. They must neither set a scale nor throw a network off its course.</summary>
/// <param name="ranges">The sound values of each mean and deviation.</param>
/// <param name="valuesPerScale">The number of consecutive features that share a range.</param>
internal sealed class FailedCells((double Least, double Most)[] ranges, int valuesPerScale)
{
    // These rows show where the usual values lie. Wide tables get fewer, so that the sample stays within 8 MB.
    private const int SampleRows = 1000;
    private const int SampleValues = 1 << 20;

    // A failed read seldom hits a class with fewer rows.
    private const int RowsOfUsualClass = 10;

    /// <summary>The failed reads in the features of these rows; null if there are none. Pictures have none.</summary>
    public static FailedCells? In(RowTable table, ReadOnlySpan<int> rows)
    {
        if (table.IsCompact || (table.SampleShape.Count > 1 && table.ValuesPerScale == 1))
        {
            return null;
        }

        var searches = SearchesOf(table, rows);
        Dictionary<int, int> rowsOfClass = [];
        foreach (var row in rows)
        {
            CollectionsMarshal.GetValueRefOrAddDefault(rowsOfClass, table.Labels[row], out _)++;
        }

        var budget = ReadingBudget.Current;
        var ofFeatures = Array.ConvertAll(ChosenRows.All(table.FeatureCount), feature => searches[feature / table.ValuesPerScale]);
        var block = new double[table.RowsAtOnce * table.FeatureCount];
        for (var start = 0; start < rows.Length; start += table.RowsAtOnce)
        {
            budget.ThrowIfStopped();
            var some = rows.Slice(start, Math.Min(table.RowsAtOnce, rows.Length - start));
            table.Read(some, block);
            for (var row = 0; row < some.Length; row++)
            {
                var isOfSmallClass = rowsOfClass[table.Labels[some[row]]] < RowsOfUsualClass;
                var values = block.AsSpan(row * ofFeatures.Length, ofFeatures.Length);
                for (var at = 0; at < values.Length; at++)
                {
                    ofFeatures[at].Add(values[at], isOfSmallClass);
                }
            }
        }

        var found = Array.ConvertAll(searches, static search => search.SoundRange(isLabel: false));
        return Array.Exists(found, IsBounded) ? new(found, table.ValuesPerScale) : null;
    }

    /// <summary>The rows whose measured labels are sound, also the earlier ones that a forecast starts from.</summary>
    public static int[] WithSoundLabels(RowTable table, int[] rows)
    {
        if (table is not { Count: > 0, Measured: { } measured })
        {
            return rows;
        }

        var width = measured.Values.Length / table.Count;
        ReadOnlyMemory<double>[] all = [.. new[] { measured.Values, measured.Last, measured.LastWeek }.Where(static one => !one.IsEmpty)];
        foreach (var label in Enumerable.Range(0, width))
        {
            var search = new FailedReadSearch(Sample(rows, SampleRows).Select(row => measured.Values.Span[(row * width) + label]));
            foreach (var values in all)
            {
                var span = values.Span;
                foreach (var row in rows)
                {
                    search.Add(span[(row * width) + label]);
                }
            }

            if (search.SoundRange(isLabel: true) is var range && IsBounded(range))
            {
                rows = Array.FindAll(rows, row => !Array.Exists(all, values => IsOutside(values.Span[(row * width) + label], range)));
            }
        }

        return rows;
    }

    /// <summary>The range outside which the values of a measured label are failed reads; null if there are none.</summary>
    /// <param name="labels">The values. They are enumerated twice.</param>
    /// <param name="count">Their number.</param>
    public static (double Least, double Most)? SoundRangeOf(IEnumerable<double> labels, int count)
    {
        var sampled = Math.Min(count, SampleRows);
        var taken = 0;
        var search = new FailedReadSearch([.. labels.Where((_, row) => row == PlaceOf(taken, sampled, count) && taken++ < sampled)]);
        foreach (var label in labels)
        {
            search.Add(label);
        }

        return search.SoundRange(isLabel: true) is var range && IsBounded(range) ? range : null;
    }

    /// <summary>True for a finite value outside the range. An infinite value has its own error.</summary>
    public static bool IsOutside(double value, (double Least, double Most) range) =>
        double.IsFinite(value) && (value < range.Least || value > range.Most);

    /// <summary>True if a feature's value is a failed read.</summary>
    public bool Has(int feature, double value) => IsOutside(value, ranges[feature / valuesPerScale]);

    /// <summary>Replaces each failed read in whole rows with the nearest sound value, for the sums of a scale.</summary>
    public void Replace(Span<double> rows)
    {
        for (var at = 0; at < rows.Length; at++)
        {
            var range = ranges[at / valuesPerScale % ranges.Length];
            rows[at] = IsOutside(rows[at], range) ? Math.Clamp(rows[at], range.Least, range.Most) : rows[at];
        }
    }

    /// <summary>Brings the failed reads of a row to a few deviations from the mean, before the row is standardized.</summary>
    public void Limit(Span<double> row, double[] mean, double[] deviation)
    {
        for (var at = 0; at < row.Length; at++)
        {
            var scale = at / valuesPerScale;
            if (IsOutside(row[at], ranges[scale]))
            {
                var reach = DataDescription.MostDeviations * deviation[scale];
                row[at] = Math.Clamp(row[at], mean[scale] - reach, mean[scale] + reach);
            }
        }
    }

    private static FailedReadSearch[] SearchesOf(RowTable table, ReadOnlySpan<int> rows)
    {
        var width = table.FeatureCount;
        var sample = Sample(rows, Math.Min(SampleRows, SampleValues / Math.Max(1, width)));
        var values = new double[sample.Length * width];
        for (var start = 0; start < sample.Length; start += table.RowsAtOnce)
        {
            var count = Math.Min(table.RowsAtOnce, sample.Length - start);
            table.Read(sample.AsSpan(start, count), values.AsSpan(start * width, count * width));
        }

        return [.. Enumerable.Range(0, table.ScaleCount).Select(scale => new FailedReadSearch(ValuesOf(scale * table.ValuesPerScale)))];

        IEnumerable<double> ValuesOf(int first) =>
            Enumerable
                .Range(0, sample.Length * table.ValuesPerScale)
                .Select(at => values[(at / table.ValuesPerScale * width) + first + (at % table.ValuesPerScale)]);
    }

    private static int[] Sample(ReadOnlySpan<int> rows, int most)
    {
        var sample = new int[Math.Min(rows.Length, most)];
        for (var at = 0; at < sample.Length; at++)
        {
            sample[at] = rows[PlaceOf(at, sample.Length, rows.Length)];
        }

        return sample;
    }

    private static bool IsBounded((double Least, double Most) range) => double.IsFinite(range.Least) || double.IsFinite(range.Most);

    private static int PlaceOf(int at, int sampled, int count) => (int)((long)at * count / sampled);
}
