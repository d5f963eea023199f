using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Topology;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Adds the leaves that each row reaches in boosted trees. Thread-safe.</summary>
/// <remarks>
/// The runtime's operator jumps at each split, and the processor guesses half of these jumps wrong. Here each row takes the same number
/// of steps, without a jump. Both add float32 values tree by tree, so they give the same bits.
/// </remarks>
internal sealed class TreeSums
{
    // The rows of a block stay in the nearest cache while each tree takes them all.
    private const int BlockRows = 64;

    private readonly int _outputs;
    private readonly int _depth;
    private readonly int _firstLeaf;
    private readonly int _columns;
    private readonly int[] _roots;
    private readonly float[] _leaves;

    // The branches, and then the leaves. A leaf leads to itself.
    private readonly Step[] _steps;

    private TreeSums(nint node)
    {
        var sizes = OrtApi.Integers(node, "sizes"u8);
        var links = OrtApi.Integers(node, "links"u8);
        var limits = OrtApi.Floats(node, "limits"u8);
        _outputs = (int)sizes[0];
        _depth = (int)sizes[1];
        _firstLeaf = limits.Length - 1;
        _leaves = OrtApi.Floats(node, "leaves"u8);
        _roots = Array.ConvertAll(OrtApi.Integers(node, "roots"u8), PlaceOf);
        _steps = new Step[_firstLeaf + (_leaves.Length / _outputs)];
        for (var at = 0; at < _steps.Length; at++)
        {
            _steps[at] =
                at < _firstLeaf
                    ? new((int)links[3 * at], limits[at], PlaceOf(links[(3 * at) + 1]), PlaceOf(links[(3 * at) + 2]))
                    : new(0, 0, at, at);
            _columns = Math.Max(_columns, _steps[at].Column + 1);
        }
    }

    /// <summary>Takes [rows, features], and gives [rows, outputs].</summary>
    public static OwnOperator Operator { get; } = new("TreeSums", Inputs: 1, Outputs: 1, static node => new TreeSums(node).Compute);

    /// <summary>Makes the checked trees of a graph a node of this operator. False if only the runtime knows their form.</summary>
    public static bool TryReplace(GraphProto graph)
    {
        if (graph.Node.Where(static node => node.OpType == TreeChecks.Operator).ToArray() is not [var node])
        {
            return false;
        }

        var outputs = (int)node.Int("n_targets", 0);
        if (TablesOf(node, outputs) is not { } tables || DepthOf(tables) is not { } depth)
        {
            return false;
        }

        // The runtime refuses an empty list, so the lists of the branches end with a spare value.
        Operator.Replace(
            node,
            Attributes.Of("sizes", [outputs, (long)depth]),
            Attributes.Of("roots", tables.Roots.Select(static root => (long)root)),
            Attributes.Of("links", tables.Branches.SelectMany(static one => new long[] { one.Column, one.Left, one.Right }).Append(0)),
            Attributes.OfFloats("limits", tables.Branches.Select(static one => one.Limit).Append(0)),
            Attributes.OfFloats("leaves", tables.Leaves)
        );
        return true;
    }

    // In our own trees, a missing value takes the way of zero. The runtime reports what is wrong with damaged ones.
    private static TreeTables? TablesOf(NodeProto node, int outputs)
    {
        try
        {
            var tables = TreeTables.OtherFormOf(node) is null ? new TreeTables(node, outputs) : null;
            return tables?.Branches.All(static branch => branch.IsMissingLeft == branch.Limit >= 0) == true ? tables : null;
        }
        catch (InvalidDataException)
        {
            return null;
        }
    }

    // Null if the trees are deeper than a job can grow them.
    private static int? DepthOf(TreeTables tables)
    {
        var level = tables.Roots;
        for (var depth = 0; depth <= TreeSettings.MaxDepth; depth++)
        {
            var branches = level.Where(static node => node >= 0).Distinct().Select(node => tables.Branches[node]);
            level = [.. branches.SelectMany(static branch => new[] { branch.Left, branch.Right })];
            if (level.Length == 0)
            {
                return depth;
            }
        }

        return null;
    }

    // A predictor that standardizes has filled the gaps already.
    private static float[] WithoutGaps(ReadOnlySpan<float> values) =>
        Array.ConvertAll(values.ToArray(), static value => float.IsNaN(value) ? 0 : value);

    private int PlaceOf(long node) => (int)(node < 0 ? _firstLeaf - 1 - node : node);

    private void Compute(KernelCall call)
    {
        if (call.ShapeOf(0) is not [var rows, var width] || width < _columns)
        {
            throw new InvalidOperationException("a split names a feature that the rows lack");
        }

        var values = call.Input(0, rows * width);
        var sums = call.Output(0, rows, _outputs);
        sums.Clear();
        for (var first = 0; first < rows; first += BlockRows)
        {
            var count = Math.Min(BlockRows, (int)rows - first);
            var block = values.Slice(first * (int)width, count * (int)width);
            AddBlock(
                TensorPrimitives.IsNaNAny(block) ? WithoutGaps(block) : block,
                (int)width,
                sums.Slice(first * _outputs, count * _outputs)
            );
        }
    }

    // All rows take one step before any takes the next, so no step waits for the one before it.
    // The tables lead only to their own nodes, and each row has all columns. So no index needs a check.
    [SkipLocalsInit]
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private unsafe void AddBlock(ReadOnlySpan<float> values, int width, Span<float> sums)
    {
        var count = values.Length / width;
        var trees = BlockRows / count;
        var reached = stackalloc int[BlockRows];
        var starts = stackalloc int[BlockRows];
        for (var at = 0; at < trees * count; at++)
        {
            starts[at] = at % count * width;
        }

        fixed (float* rows = values)
        fixed (Step* steps = _steps)
        {
            // Few rows take several trees at once.
            for (var first = 0; first < _roots.Length; first += trees)
            {
                var roots = _roots.AsSpan(first, Math.Min(trees, _roots.Length - first));
                for (var tree = 0; tree < roots.Length; tree++)
                {
                    new Span<int>(reached + (tree * count), count).Fill(roots[tree]);
                }

                for (var level = 0; level < _depth; level++)
                {
                    Descend(steps, rows, starts, reached, roots.Length * count);
                }

                for (var tree = 0; tree < roots.Length; tree++)
                {
                    AddLeaves(new(reached + (tree * count), count), sums);
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization | MethodImplOptions.NoInlining)]
    private static unsafe void Descend(Step* steps, float* rows, int* starts, int* reached, nint count)
    {
        for (nint at = 0; at < count; at++)
        {
            var step = steps + (uint)reached[at];
            var value = rows[(uint)(starts[at] + step->Column)];
            reached[at] = (&step->Left)[(uint)Unsafe.BitCast<bool, byte>(value > step->Limit)];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private unsafe void AddLeaves(ReadOnlySpan<int> reached, Span<float> sums)
    {
        nint outputs = _outputs;
        nint firstLeaf = _firstLeaf;
        fixed (
            float* first = sums,
                leaves = _leaves
        )
        {
            var sum = first;
            foreach (var node in reached)
            {
                var leaf = leaves + ((node - firstLeaf) * outputs);
                nint at = 0;
                for (; at + Vector128<float>.Count <= outputs; at += Vector128<float>.Count)
                {
                    (Vector128.Load(sum + at) + Vector128.Load(leaf + at)).Store(sum + at);
                }

                for (; at < outputs; at++)
                {
                    sum[at] += leaf[at];
                }

                sum += outputs;
            }
        }
    }

    [StructLayout(LayoutKind.Sequential)]
    private readonly struct Step(int column, float limit, int left, int right)
    {
        public readonly int Column = column;
        public readonly float Limit = limit;
        public readonly int Left = left;
        public readonly int Right = right;
    }
}
