using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>Adds up the slopes, curvatures and rows of one trainer for each cell and leaf.</summary>
/// <remarks>
/// Each sum adds its rows in their order, which gives the same bits for every width of vector. The levels share no sum, so each level may
/// have a thread of its own.
/// Most of a round's time goes into adding rows to cells. In a long table, a row is added to one sum for the cells of two features,
/// which halves the additions. These pairs are folded into their cells once, at the end.
/// </remarks>
internal sealed class DeviceSums(TreeShape shape)
{
    private const int Rows = RowBlock.MaxRows;

    // One pass over a block adds each row to this many sums.
    private const int Tables = TreeShape.Planned / 2;
    private const int Pairs = TreeBins.Cells * TreeBins.Cells;
    private const int PairsOfNode = Tables * Pairs;

    // With fewer rows in all, or for each node, the pairs cost more time than they save.
    private const int LeastRowsForPairs = 4096;
    private const int RowsOfPairedNode = 200;

    // The most nodes with pairs, times the values of a row. That is 1.5 MB; more would not stay in the processor's cache.
    private const int MaxPairedValues = 600;

    // [strips, cells, lanes], with the values of RowStrips.
    private readonly Memory<double> _cellSums = RowStrips.Aligned(RowStrips.CountFor(shape.Outputs) * shape.Cells * Lanes);

    // [outputs, leaves]: slope and curvature.
    private readonly Vector128<double>[] _leafSums = new Vector128<double>[shape.Outputs * shape.Leaves];

    // The rows of each leaf. Only the floor needs them, and they are not sent.
    private readonly int[] _leafRows = new int[shape.Leaves];

    // [strips, paired nodes, tables, pairs, lanes]. The nodes of the first levels are paired.
    private Memory<double> _pairSums;
    private int _pairedNodes;

    private static int Lanes => RowStrips.Lanes;

    /// <summary>Starts a round with so many rows.</summary>
    public void Clear(int rows)
    {
        var most = Math.Min(Math.Min(shape.Nodes, MaxPairedValues / (shape.Outputs + 2)), rows / RowsOfPairedNode);
        _pairedNodes = rows < LeastRowsForPairs ? 0 : (1 << BitOperations.Log2((uint)most + 1)) - 1;
        var length = RowStrips.CountFor(shape.Outputs) * _pairedNodes * PairsOfNode * Lanes;
        _pairSums = _pairSums.Length == length ? _pairSums : RowStrips.Aligned(length);
        _pairSums.Span.Clear();
        _cellSums.Span.Clear();
        Array.Clear(_leafSums);
        Array.Clear(_leafRows);
    }

    /// <summary>Adds the rows of a block to the sums of the tree that grows at a level. The level <c>Depth</c> means the leaves.</summary>
    [SkipLocalsInit]
    public void Add(TreeModel model, int level, RowBlock block, RowSlopes slopes, RowStrips strips)
    {
        if (model.GrowingAt(level) is not { } tree)
        {
            return;
        }

        Span<byte> nodes = stackalloc byte[Rows];
        block.Walk(model, tree, level, nodes);
        if (level == shape.Depth)
        {
            AddToLeaves(nodes[..block.Count], slopes);
            return;
        }

        var firstNode = (1 << level) - 1;
        var isPaired = firstNode < _pairedNodes;
        var sums = RowSlopes.Vectors(isPaired ? _pairSums.Span : _cellSums.Span);
        var ofNode = isPaired ? PairsOfNode : TreeShape.CellsOfNode;
        var passes = isPaired ? 1 : 2;
        Span<ushort> places = stackalloc ushort[TreeShape.Planned * Rows];
        for (var table = 0; table < passes * Tables; table++)
        {
            WritePlaces(model, block, level, table, isPaired, nodes, places.Slice(table * Rows, Rows));
        }

        for (var strip = 0; strip < RowStrips.CountFor(shape.Outputs); strip++)
        {
            var ofLevel = sums.Slice(((strip * (isPaired ? _pairedNodes : shape.Nodes)) + firstNode) * ofNode, ofNode << level);
            for (var pass = 0; pass < passes; pass++)
            {
                AddToSums(
                    places[(pass * Tables * Rows)..],
                    MemoryMarshal.Cast<double, Vector<double>>(strips[strip])[..block.Count],
                    ofLevel
                );
            }
        }
    }

    /// <summary>Adds the rows of a block to the survey. Each counts with the distance of its bin from the middle, from −1 to 1.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddToSurvey(SurveyRange survey, RowBlock block, RowStrips strips)
    {
        const double Middle = (TreeBins.Count - 1) / 2.0;
        for (var strip = 0; strip < RowStrips.CountFor(shape.Outputs); strip++)
        {
            var sums = RowSlopes.Vectors(_cellSums.Span).Slice((strip * shape.Cells) + survey.FirstCell, survey.Count);
            var values = MemoryMarshal.Cast<double, Vector<double>>(strips[strip])[..block.Count];
            for (var at = 0; at < sums.Length; at++)
            {
                var bins = MemoryMarshal.AsBytes(block.Bins(survey.FirstFeature + at))[..values.Length];
                var sum = Vector<double>.Zero;
                for (var row = 0; row < values.Length; row++)
                {
                    sum += values[row] * (bins[row] - Middle);
                }

                sums[at] += sum / Middle;
            }
        }
    }

    /// <summary>Writes the sums divided by <paramref name="rows"/>, in the layout <see cref="TreeShape.Sums"/>.</summary>
    /// <remarks>No sum of a cell or leaf rests on fewer rows than <paramref name="floor"/>. The survey has its own rules.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Write(TreeModel model, int rows, RowFloor floor, Span<float> update)
    {
        for (var strip = 0; strip < RowStrips.CountFor(shape.Outputs); strip++)
        {
            var pairs = RowSlopes.Vectors(_pairSums.Span).Slice(strip * _pairedNodes * PairsOfNode, _pairedNodes * PairsOfNode);
            Fold(pairs, RowSlopes.Vectors(_cellSums.Span)[(strip * shape.Cells)..]);
        }

        for (var level = 0; floor.IsSet && level < shape.Depth; level++)
        {
            if (model.GrowingAt(level) is not null)
            {
                new SmallRanges(shape, RowSlopes.Vectors(_cellSums.Span), floor).Merge(level);
            }
        }

        var places = new SumPlaces(shape);
        for (var sum = 0; sum < shape.Outputs + 2; sum++)
        {
            // In the update, too, the row counts and the curvatures follow the slopes.
            var cells = update.Slice(places.CellSlopes(sum), shape.Cells);
            var sums = _cellSums.Span[((sum / Lanes * shape.Cells * Lanes) + (sum % Lanes))..];
            for (var cell = 0; cell < cells.Length; cell++)
            {
                cells[cell] = (float)(sums[cell * Lanes] / rows);
            }
        }

        for (var i = 0; i < _leafSums.Length; i++)
        {
            var sums = floor.Withholds(_leafRows[i % shape.Leaves]) ? Vector128<double>.Zero : _leafSums[i];
            update[places.LeafSlopes(0) + i] = (float)(sums[0] / rows);
            update[places.LeafCurvatures(0) + i] = (float)(sums[1] / rows);
        }
    }

    // Writes the place of each row among the sums of its level, for one planned feature or for a pair of them.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void WritePlaces(
        TreeModel model,
        RowBlock block,
        int level,
        int table,
        bool isPaired,
        ReadOnlySpan<byte> reached,
        Span<ushort> into
    )
    {
        var (firstFeature, firstShift) = model.Planned(level, isPaired ? 2 * table : table);
        var (secondFeature, secondShift) = model.Planned(level, isPaired ? (2 * table) + 1 : table);
        var first = block.Bins(firstFeature);
        var second = block.Bins(secondFeature)[..first.Length];
        var nodes = MemoryMarshal.Cast<byte, Vector<byte>>(reached)[..first.Length];
        var places = MemoryMarshal.Cast<ushort, Vector<ushort>>(into);
        var firstShifts = new Vector<byte>((byte)firstShift);
        var secondShifts = new Vector<byte>((byte)secondShift);
        var ofNode = new Vector<ushort>((ushort)(isPaired ? PairsOfNode : TreeShape.CellsOfNode));
        var start = new Vector<ushort>((ushort)(table * (isPaired ? Pairs : TreeBins.Cells)));
        var ofFirst = new Vector<ushort>((ushort)(isPaired ? TreeBins.Cells : 0));
        for (var i = 0; i < first.Length; i++)
        {
            // Two neighbouring bytes are multiplied at once, because neither product exceeds a byte.
            var firstCells = Vector.AsVectorUInt16((first[i] + firstShifts) >>> TreeBins.CellBits);
            var cells = Vector.AsVectorByte(firstCells * ofFirst) + ((second[i] + secondShifts) >>> TreeBins.CellBits);
            places[2 * i] = (Vector.WidenLower(nodes[i]) * ofNode) + start + Vector.WidenLower(cells);
            places[(2 * i) + 1] = (Vector.WidenUpper(nodes[i]) * ofNode) + start + Vector.WidenUpper(cells);
        }
    }

    // It checks no index and names the four tables one by one. A walk gives nodes below 2^level, and the model's check of the shifts keeps
    // each cell below TreeBins.Cells.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static unsafe void AddToSums(ReadOnlySpan<ushort> places, ReadOnlySpan<Vector<double>> values, Span<Vector<double>> level)
    {
        fixed (Vector<double>* sums = level)
        fixed (ushort* start = places)
        {
            var place = start;
            foreach (var value in values)
            {
                var first = sums + (nuint)place[0];
                var second = sums + (nuint)place[Rows];
                var third = sums + (nuint)place[2 * Rows];
                var fourth = sums + (nuint)place[3 * Rows];
                *first = value + *first;
                *second = value + *second;
                *third = value + *third;
                *fourth = value + *fourth;
                place++;
            }
        }
    }

    // The pairs of one table belong to two neighbouring features.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void Fold(ReadOnlySpan<Vector<double>> pairs, Span<Vector<double>> cells)
    {
        for (var table = 0; table < pairs.Length / Pairs; table++)
        {
            var ofFirst = cells.Slice(2 * table * TreeBins.Cells, TreeBins.Cells);
            var ofSecond = cells.Slice(((2 * table) + 1) * TreeBins.Cells, TreeBins.Cells);
            for (var first = 0; first < TreeBins.Cells; first++)
            {
                var line = pairs.Slice((table * Pairs) + (first * TreeBins.Cells), TreeBins.Cells);
                var sum = ofFirst[first];
                for (var second = 0; second < line.Length; second++)
                {
                    sum += line[second];
                    ofSecond[second] += line[second];
                }

                ofFirst[first] = sum;
            }
        }
    }

    // Neighbouring rows often reach the same leaf, and then wait for each other's sum. So the outputs take turns in twos.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddToLeaves(ReadOnlySpan<byte> leaves, RowSlopes slopes)
    {
        foreach (var leaf in leaves)
        {
            _leafRows[leaf]++;
        }

        for (var output = 0; output < shape.Outputs; output += 2)
        {
            var hasNext = output + 1 < shape.Outputs;
            var next = hasNext ? output + 1 : output;
            var sums = _leafSums.AsSpan(output * shape.Leaves, shape.Leaves);
            var nextSums = _leafSums.AsSpan(next * shape.Leaves, sums.Length);
            var slope = slopes.Slopes(output)[..leaves.Length];
            var curvature = slopes.Curvatures(output)[..leaves.Length];
            var nextSlope = slopes.Slopes(next)[..leaves.Length];
            var nextCurvature = slopes.Curvatures(next)[..leaves.Length];
            for (var row = 0; row < leaves.Length; row++)
            {
                var leaf = leaves[row];
                sums[leaf] += Vector128.Create(slope[row], curvature[row]);
                if (hasNext)
                {
                    nextSums[leaf] += Vector128.Create(nextSlope[row], nextCurvature[row]);
                }
            }
        }
    }
}
