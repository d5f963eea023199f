using System.Numerics;
using System.Runtime.CompilerServices;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>Merges neighbouring cells of a feature, so that no sum rests on fewer rows than the gateway's floor.</summary>
/// <param name="sums">[strips, cells], with the values of <see cref="RowStrips"/>.</param>
internal readonly ref struct SmallRanges(TreeShape shape, Span<Vector<double>> sums, RowFloor floor)
{
    private readonly Span<Vector<double>> _sums = sums;

    /// <summary>Merges the cells of all nodes of a level. A node with too few rows gets zeros.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Merge(int level)
    {
        // The row count follows the slopes.
        var (strip, lane) = Math.DivRem(shape.Outputs, RowStrips.Lanes);
        Span<long> rows = stackalloc long[TreeBins.Cells];
        var end = ((2 << level) - 1) * TreeShape.CellsOfNode;
        for (var first = ((1 << level) - 1) * TreeShape.CellsOfNode; first < end; first += TreeBins.Cells)
        {
            var total = 0L;
            for (var cell = 0; cell < rows.Length; cell++)
            {
                rows[cell] = (long)_sums[(strip * shape.Cells) + first + cell][lane];
                total += rows[cell];
            }

            if (total >= floor.Rows)
            {
                MergeFeature(first, rows, total);
            }
            else if (total > 0)
            {
                Clear(first);
            }
        }
    }

    // A group ends as soon as it has enough rows, unless too few would be left for another group.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void MergeFeature(int first, ReadOnlySpan<long> rows, long left)
    {
        var start = 0;
        var inGroup = 0L;
        for (var cell = 0; left > 0; cell++)
        {
            start = inGroup == 0 ? cell : start;
            inGroup += rows[cell];
            left -= rows[cell];
            if (left == 0 || (inGroup >= floor.Rows && left >= floor.Rows))
            {
                Join(first + start, cell + 1 - start, MedianOf(rows[start..], inGroup));
                inGroup = 0;
            }
        }
    }

    // The cell of the middle row moves the rows least, and does not show where the outermost rows lie.
    private static int MedianOf(ReadOnlySpan<long> rows, long total)
    {
        var cell = 0;
        for (var seen = rows[0]; 2 * seen < total; seen += rows[cell])
        {
            cell++;
        }

        return cell;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Join(int first, int count, int into)
    {
        for (var at = first; count > 1 && at < _sums.Length; at += shape.Cells)
        {
            var cells = _sums.Slice(at, count);
            var sum = Vector<double>.Zero;
            foreach (var cell in cells)
            {
                sum += cell;
            }

            cells.Clear();
            cells[into] = sum;
        }
    }

    private void Clear(int first)
    {
        for (var at = first; at < _sums.Length; at += shape.Cells)
        {
            _sums.Slice(at, TreeBins.Cells).Clear();
        }
    }
}
