using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>Adds up the slopes, curvatures and rows of one trainer for each cell and leaf. Not thread-safe.</summary>
/// <remarks>
/// A cell has outputs + 2 sums: the slopes, the rows and the mean curvature. They are padded to whole vectors, so one instruction adds a
/// row to several of them. Each sum adds its rows in their order, which gives the same bits for every width of vector.
/// </remarks>
internal sealed class DeviceSums
{
    private const int Rows = RowBlock.MaxRows;
    private const int CacheLineBytes = 64;

    // The addresses of this many cells stay in the processor's registers.
    private const int CellsAtOnce = 4;

    private readonly TreeShape _shape;
    private readonly int _width;

    // [cells, width] and [rows, width].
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
        _width = (shape.Outputs + 2 + Lanes - 1) / Lanes * Lanes;
        _cellSums = Aligned(shape.Cells * _width);
        _rowValues = Aligned(Rows * _width);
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
        for (var level = 0; level < _shape.Depth; level++)
        {
            if (model.GrowingAt(level) is not { } tree)
            {
                continue;
            }

            block.Walk(model, tree, level, _nodes);
            WriteCells(model, block, level);
            AddToCells(level, block.Count);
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
            // In the update, too, the row counts and the curvatures follow the slopes.
            var cells = update.Slice(places.CellSlopes(sum), _shape.Cells);
            var sums = _cellSums.Span[sum..];
            for (var cell = 0; cell < cells.Length; cell++)
            {
                cells[cell] = (float)(sums[cell * _width] / rows);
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

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void WriteRowValues(RowSlopes slopes, int count)
    {
        var values = _rowValues.Span;
        var width = _width;
        var outputs = _shape.Outputs;
        for (var row = 0; row < count; row++)
        {
            values[(row * width) + outputs] = 1;
            values[(row * width) + outputs + 1] = 0;
        }

        var share = 1.0 / outputs;
        for (var output = 0; output < outputs; output++)
        {
            var slope = slopes.Slopes(output)[..count];
            var curvature = slopes.Curvatures(output)[..count];
            for (var row = 0; row < count; row++)
            {
                values[(row * width) + output] = slope[row];
                values[(row * width) + outputs + 1] += curvature[row] * share;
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

    // Most of a round's time is spent here, so it checks no index. A walk gives nodes below 2^level, and the model's check
    // of the shifts keeps each cell below CellsOfNode.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private unsafe void AddToCells(int level, int count)
    {
        var stride = (nuint)_width;
        var first = ((1 << level) - 1) * TreeShape.CellsOfNode;
        fixed (
            double* sums = _cellSums.Span[(first * _width)..],
                values = _rowValues.Span
        )
        fixed (
            byte* nodes = _nodes,
                cells = _cells
        )
        {
            for (nuint row = 0; row < (nuint)count; row++)
            {
                var node = sums + (nodes[row] * stride * TreeShape.CellsOfNode);
                var value = values + (row * stride);
                for (var place = 0; place < TreeShape.Planned; place += CellsAtOnce)
                {
                    var cell = cells + row + (place * Rows);
                    var a = node + (cell[0] * stride);
                    var b = node + (cell[Rows] * stride);
                    var c = node + (cell[2 * Rows] * stride);
                    var d = node + (cell[3 * Rows] * stride);
                    for (nuint i = 0; i < stride; i += (nuint)Lanes)
                    {
                        var added = Vector.Load(value + i);
                        (Vector.Load(a + i) + added).Store(a + i);
                        (Vector.Load(b + i) + added).Store(b + i);
                        (Vector.Load(c + i) + added).Store(c + i);
                        (Vector.Load(d + i) + added).Store(d + i);
                    }
                }
            }
        }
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
