using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>Adds up the slopes, curvatures and rows of one device for each cell and leaf. Not thread-safe.</summary>
/// <remarks>
/// A cell has outputs + 2 sums: the slopes, the rows and the mean curvature. They are cut into strips as wide as a vector, so one
/// instruction adds a row to several of them. Each sum adds its rows in their order, which gives the same bits for every width.
/// </remarks>
internal sealed class DeviceSums
{
    private const int Rows = RowBlock.MostRows;
    private const int CacheLineBytes = 64;

    private readonly TreeShape _shape;
    private readonly int _strips;

    // [strips, cells, lanes] and [strips, rows, lanes].
    private readonly Memory<double> _cellSums;
    private readonly Memory<double> _rowValues;

    // [leaves, outputs, 2]: slope and curvature.
    private readonly double[] _leafSums;

    // [rows]: each row's node. [planned, rows]: its cell among those of the node.
    private readonly byte[] _nodes = new byte[Rows];
    private readonly byte[] _cells = new byte[TreeShape.Planned * Rows];

    public DeviceSums(TreeShape shape)
    {
        _shape = shape;
        _strips = (shape.Outputs + 2 + Lanes - 1) / Lanes;
        _cellSums = Aligned(_strips * shape.Cells * Lanes);
        _rowValues = Aligned(_strips * Rows * Lanes);
        _leafSums = new double[2 * shape.Leaves * shape.Outputs];
    }

    private static int Lanes => Vector<double>.Count;

    /// <summary>Starts a round.</summary>
    public void Clear()
    {
        _cellSums.Span.Clear();
        Array.Clear(_leafSums);
    }

    /// <summary>Adds the rows of a block to the sums of all growing trees.</summary>
    public void Add(TreeModel model, RowBlock block, RowSlopes slopes)
    {
        WriteRowValues(slopes, block.Count);
        var sums = MemoryMarshal.Cast<double, Vector<double>>(_cellSums.Span);
        var values = MemoryMarshal.Cast<double, Vector<double>>(_rowValues.Span);
        for (var level = 0; level < _shape.Depth; level++)
        {
            if (model.GrowingAt(level) is not { } tree)
            {
                continue;
            }

            block.Walk(model, tree, level, _nodes);
            WriteCells(model, block, level);
            for (var strip = 0; strip < _strips; strip++)
            {
                var first = (strip * _shape.Cells) + (((1 << level) - 1) * TreeShape.CellsOfNode);
                AddToCells(values.Slice(strip * Rows, block.Count), sums.Slice(first, TreeShape.CellsOfNode << level));
            }
        }

        if (model.GrowingAt(_shape.Depth) is { } oldest)
        {
            block.Walk(model, oldest, _shape.Depth, _nodes);
            AddToLeaves(slopes, block.Count);
        }
    }

    /// <summary>Writes the sums divided by <paramref name="rows"/>, in the layout <see cref="TreeShape.Sums"/>.</summary>
    public void Write(int rows, Span<float> update)
    {
        var places = new SumPlaces(_shape);
        for (var sum = 0; sum < _shape.Outputs + 2; sum++)
        {
            // The update has the rows and the curvatures behind the slopes, too.
            var cells = update.Slice(places.CellSlopes(sum), _shape.Cells);
            var sums = Lane(_cellSums, sum, _shape.Cells);
            for (var cell = 0; cell < cells.Length; cell++)
            {
                cells[cell] = (float)(sums[cell * Lanes] / rows);
            }
        }

        for (var i = 0; i < _shape.Leaves * _shape.Outputs; i++)
        {
            var (leaf, output) = Math.DivRem(i, _shape.Outputs);
            update[places.LeafSlopes(output) + leaf] = (float)(_leafSums[2 * i] / rows);
            update[places.LeafCurvatures(output) + leaf] = (float)(_leafSums[(2 * i) + 1] / rows);
        }
    }

    // A vector that lies across two cache lines is much slower to write.
    private static unsafe Memory<double> Aligned(int length)
    {
        var values = GC.AllocateArray<double>(length + (CacheLineBytes / sizeof(double)), pinned: true);
        fixed (double* start = values)
        {
            return values.AsMemory((int)(-(nint)start & (CacheLineBytes - 1)) / sizeof(double), length);
        }
    }

    // One of the sums or values: that of item i is at i × Lanes.
    private static Span<double> Lane(Memory<double> strips, int sum, int items) =>
        strips.Span[((sum / Lanes * items * Lanes) + (sum % Lanes))..];

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteRowValues(RowSlopes slopes, int count)
    {
        var ones = Lane(_rowValues, _shape.Outputs, Rows);
        var means = Lane(_rowValues, _shape.Outputs + 1, Rows);
        for (var row = 0; row < count; row++)
        {
            ones[row * Lanes] = 1;
            means[row * Lanes] = 0;
        }

        var share = 1.0 / _shape.Outputs;
        for (var output = 0; output < _shape.Outputs; output++)
        {
            var lane = Lane(_rowValues, output, Rows);
            var slope = slopes.Slopes(output)[..count];
            var curvature = slopes.Curvatures(output)[..count];
            for (var row = 0; row < count; row++)
            {
                lane[row * Lanes] = slope[row];
                means[row * Lanes] += curvature[row] * share;
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteCells(TreeModel model, RowBlock block, int level)
    {
        for (var place = 0; place < TreeShape.Planned; place++)
        {
            var (feature, shift) = model.Planned(level, place);
            var bins = block.Bins(feature);
            var cells = MemoryMarshal.Cast<byte, Vector<byte>>(_cells.AsSpan(place * Rows, Rows));
            var shifts = new Vector<byte>((byte)shift);
            var first = new Vector<byte>((byte)(place * TreeBins.Cells));
            for (var i = 0; i < bins.Length; i++)
            {
                cells[i] = first + ((bins[i] + shifts) >>> TreeBins.CellBits);
            }
        }
    }

    // Most of a round's time is spent here. The slice checks the node, and a checked shift keeps each cell below CellsOfNode.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddToCells(ReadOnlySpan<Vector<double>> values, Span<Vector<double>> sums)
    {
        var nodes = _nodes.AsSpan(0, values.Length);
        var cells = _cells.AsSpan(0, values.Length);
        for (var row = 0; row < values.Length; row++)
        {
            var value = values[row];
            ref var node = ref MemoryMarshal.GetReference(sums.Slice(nodes[row] * TreeShape.CellsOfNode, TreeShape.CellsOfNode));
            ref var cell = ref cells[row];
            AddTo(ref Unsafe.Add(ref node, (nuint)cell), value);
            AddTo(ref Unsafe.Add(ref node, (nuint)Unsafe.Add(ref cell, Rows)), value);
            AddTo(ref Unsafe.Add(ref node, (nuint)Unsafe.Add(ref cell, 2 * Rows)), value);
            AddTo(ref Unsafe.Add(ref node, (nuint)Unsafe.Add(ref cell, 3 * Rows)), value);
            AddTo(ref Unsafe.Add(ref node, (nuint)Unsafe.Add(ref cell, 4 * Rows)), value);
            AddTo(ref Unsafe.Add(ref node, (nuint)Unsafe.Add(ref cell, 5 * Rows)), value);
            AddTo(ref Unsafe.Add(ref node, (nuint)Unsafe.Add(ref cell, 6 * Rows)), value);
            AddTo(ref Unsafe.Add(ref node, (nuint)Unsafe.Add(ref cell, 7 * Rows)), value);
        }

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        static void AddTo(ref Vector<double> sum, Vector<double> value) => sum += value;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddToLeaves(RowSlopes slopes, int count)
    {
        var leaves = _nodes.AsSpan(0, count);
        var width = 2 * _shape.Outputs;
        for (var output = 0; output < _shape.Outputs; output++)
        {
            var sums = _leafSums.AsSpan(2 * output);
            var slope = slopes.Slopes(output)[..count];
            var curvature = slopes.Curvatures(output)[..count];
            for (var row = 0; row < leaves.Length; row++)
            {
                sums[leaves[row] * width] += slope[row];
                sums[(leaves[row] * width) + 1] += curvature[row];
            }
        }
    }
}
