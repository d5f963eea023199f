using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>
/// A table without the features that too few rows have. A small category is 0 in all rows, and a column with few values is missing.
/// </summary>
internal sealed class SparseFeatures(RowTable table, int[] withheld) : RowTable
{
    /// <summary>The table as the floor allows it; the same table if it withholds nothing.</summary>
    /// <param name="counts">The result of <see cref="CountsOf"/> for this table.</param>
    public static RowTable Without(RowFloor floor, RowTable table, int[] counts) =>
        Enumerable.Range(0, counts.Length).Where(feature => floor.Withholds(counts[feature])).ToArray() is [_, ..] withheld
            ? new SparseFeatures(table, withheld)
            {
                Name = table.Name,
                SampleShape = table.SampleShape,
                ClassCount = table.ClassCount,
                ClassNames = table.ClassNames,
                Labels = table.Labels,
                Measured = table.Measured,
                IsMeasured = table.IsMeasured,
                Scale = table.Scale,
                ValuesPerScale = table.ValuesPerScale,
            }
            : table;

    /// <summary>Counts the rows that have each feature, until each has enough. Empty if nothing can be withheld.</summary>
    /// <param name="learned">The rows whose sums are sent.</param>
    /// <param name="held">Further rows, which count only for categories.</param>
    public static int[] CountsOf(RowFloor floor, RowTable table, int[] learned, int[] held)
    {
        if (!floor.IsSet || table.IsCompact)
        {
            return [];
        }

        var counts = new int[table.FeatureCount];
        Add(floor, table, learned, counts, countsValues: true);
        Add(floor, table, held, counts, countsValues: learned.Length == 0);
        return counts;
    }

    /// <summary>Pairs each column of a report with the counts of its features.</summary>
    public static IEnumerable<(DescribedFeature Column, int[] Counts)> ByColumn(DataReport report, int[] counts)
    {
        var at = 0;
        foreach (var column in report.Columns)
        {
            yield return (column, [.. counts.Skip(at).Take(column.Width)]);
            at += column.Width;
        }
    }

    /// <inheritdoc/>
    public override void Read(int row, Span<double> features) => Read([row], features);

    /// <inheritdoc/>
    public override void Read(ReadOnlySpan<int> rows, Span<double> block)
    {
        table.Read(rows, block);
        for (var row = 0; row < rows.Length; row++)
        {
            foreach (var feature in withheld)
            {
                block[(row * FeatureCount) + feature] = IsCategory(table, feature) ? 0 : double.NaN;
            }
        }
    }

    /// <inheritdoc/>
    public override string FeatureName(int feature) => table.FeatureName(feature);

    /// <inheritdoc/>
    public override string Place(int row) => table.Place(row);

    private static bool IsCategory(RowTable table, int feature) => feature < table.IsMeasured.Count && !table.IsMeasured[feature];

    private static void Add(RowFloor floor, RowTable table, int[] rows, int[] counts, bool countsValues)
    {
        var block = new double[table.RowsAtOnce * table.FeatureCount];
        foreach (var some in rows.Chunk(table.RowsAtOnce).TakeWhile(_ => !Array.TrueForAll(counts, count => floor.Names(count))))
        {
            ReadingBudget.Current.ThrowIfStopped();
            table.Read(some, block);
            for (var at = 0; at < some.Length * counts.Length; at++)
            {
                var feature = at % counts.Length;
                counts[feature] += (IsCategory(table, feature) ? block[at] != 0 : countsValues && !double.IsNaN(block[at])) ? 1 : 0;
            }
        }
    }
}
