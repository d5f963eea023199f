using System.Numerics.Tensors;
using System.Runtime.InteropServices;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Data;

/// <summary>Finds the <see cref="LearnedCells"/> of a dataset: it counts the empty cells and failed reads of each class.</summary>
internal sealed class LearnedCellSearch
{
    // With fewer gaps in a class, the rows at a column's mean are mostly measured ones. The model has then learned little about gaps.
    private const double OftenShare = 0.1;

    private readonly RowTable _table;
    private readonly FailedCells? _failed;
    private readonly List<(DescribedFeature Column, int First)> _columns = [];
    private readonly Dictionary<(int Column, int Class), int> _empty = [];
    private readonly Dictionary<(int Column, int Class, double Value), int> _reads = [];

    private LearnedCellSearch(DataReport report, RowTable table, FailedCells? failed)
    {
        _table = table;
        _failed = failed;
        var first = 0;
        foreach (var column in report.Columns)
        {
            _columns.Add((column, first));
            first += column.Width;
        }
    }

    /// <summary>The cells of the learned rows; null if there are none to list.</summary>
    /// <param name="report">Describes the rows, with a column for each feature of the table.</param>
    public static LearnedCells? Of(DataReport report, RowTable table, int[] rows, RowFloor floor)
    {
        if (
            report is not { IsScored: false, PredictsInput: false, Shape: null, Format: null, Window: not { IsRaw: true } }
            || report.Columns.Sum(static column => column.Width) != table.FeatureCount
        )
        {
            return null;
        }

        var mayHaveGaps = report.Measured is null && report.Columns.Any(column => MayHaveGaps(report, column, rows.Length));
        if (!mayHaveGaps && !report.HasFailedReads)
        {
            return null;
        }

        var search = new LearnedCellSearch(report, table, report.HasFailedReads ? FailedCells.In(table, rows) : null);
        search.Count(rows);
        var ofClass = rows.CountBy(row => table.Labels[row]).ToDictionary();
        var empty =
            from one in search._empty
            where mayHaveGaps && AreEnough(one.Value) && one.Value >= OftenShare * ofClass[one.Key.Class]
            orderby one.Key.Column
            select report.Columns[one.Key.Column].Input;
        var reads =
            from one in search._reads
            where AreEnough(one.Value)
            orderby one.Key.Column, one.Key.Value
            select new LearnedRead(report.Columns[one.Key.Column].Input, one.Key.Value / report.Scale);
        var cells = new LearnedCells([.. empty.Distinct(StringComparer.Ordinal)], [.. reads.Distinct().Take(LearnedCells.MaxReads)]);
        return cells is { OftenEmpty: [], FailedReads: [] } ? null : cells;

        bool AreEnough(int count) => count >= FailedReadSearch.RowsOfState && floor.Names(count);
    }

    // Sums count their values. Without a scale, no gap in a number can be learned.
    private static bool MayHaveGaps(DataReport report, DescribedFeature column, int rows) =>
        column.Kind == "category" || (column.Moments is [var sums, ..] ? sums.Count < rows : report.Standardize != "none");

    private void Count(int[] rows)
    {
        var width = _table.FeatureCount;
        var block = new double[_table.RowsAtOnce * width];
        var examinesAll = _failed is not null || _columns.Exists(static one => one.Column.Kind == "category");
        for (var start = 0; start < rows.Length; start += _table.RowsAtOnce)
        {
            ReadingBudget.Current.ThrowIfStopped();
            var some = rows.AsSpan(start, Math.Min(_table.RowsAtOnce, rows.Length - start));
            _table.Read(some, block);
            var isPlain = !examinesAll && !TensorPrimitives.IsNaNAny<double>(block);
            for (var row = 0; !isPlain && row < some.Length; row++)
            {
                Add(block.AsSpan(row * width, width), _table.Labels[some[row]]);
            }
        }
    }

    private void Add(ReadOnlySpan<double> row, int label)
    {
        for (var at = 0; at < _columns.Count; at++)
        {
            var (column, first) = _columns[at];
            if (column.Kind == "category" ? !row.Slice(first, column.Width).ContainsAnyExcept(0) : double.IsNaN(row[first]))
            {
                CollectionsMarshal.GetValueRefOrAddDefault(_empty, (at, label), out _)++;
            }
            else if (_failed is not null && column.Kind is "value" or "lag" && _failed.Has(first, row[first]))
            {
                CollectionsMarshal.GetValueRefOrAddDefault(_reads, (at, label, row[first]), out _)++;
            }
        }
    }
}
