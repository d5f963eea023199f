using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using FlameEdge.Models;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>Neighbouring rows of a dataset as bins, with the outputs of the finished trees. Not thread-safe.</summary>
/// <remarks>Each feature and each output has a column of its own, so that vector instructions work on many rows at once.</remarks>
internal sealed class RowBlock
{
    /// <summary>With this many rows, the block's data for a round stay in the processor's cache.</summary>
    public const int MaxRows = 1024;

    // The bytes of the widest vector. Columns are padded to a multiple of it.
    private const int Padding = 64;

    private readonly byte[] _bins;
    private readonly double[] _outputs;
    private int _addedTrees;

    /// <summary>Sorts the rows from <paramref name="first"/> on into bins.</summary>
    public RowBlock(Dataset data, int first, int outputs)
    {
        First = first;
        Count = Math.Min(MaxRows, data.Count - first);
        Padded = (Count + Padding - 1) / Padding * Padding;
        _bins = new byte[data.FeatureCount * Padded];
        _outputs = new double[outputs * Padded];
        float[] converted = [];
        for (var row = 0; row < Count; row += Padding)
        {
            // The values of this many rows stay in the cache until all their features are done, also in a wide table.
            var count = Math.Min(Padding, Count - row);
            var rows = data.RowsAt(first + row, count, ref converted).Span;
            for (var feature = 0; feature < data.FeatureCount; feature++)
            {
                WriteBins(rows[feature..], data.FeatureCount, _bins.AsSpan((feature * Padded) + row, count));
            }
        }
    }

    /// <summary>The dataset's index of the first row.</summary>
    public int First { get; }

    /// <summary>Number of rows.</summary>
    public int Count { get; }

    /// <summary>The length of a column: the rows and some padding.</summary>
    public int Padded { get; }

    /// <summary>The bin of each row for one feature.</summary>
    public ReadOnlySpan<Vector<byte>> Bins(int feature) => MemoryMarshal.Cast<byte, Vector<byte>>(_bins.AsSpan(feature * Padded, Padded));

    /// <summary>The bin of one value. The row counts from <see cref="First"/>.</summary>
    public byte Bin(int feature, int row) => _bins[(feature * Padded) + row];

    /// <summary>Puts one value into another bin. The row counts from <see cref="First"/>.</summary>
    public void SetBin(int feature, int row, byte bin) => _bins[(feature * Padded) + row] = bin;

    /// <summary>One output of each row, after <see cref="AddNewTrees"/>.</summary>
    public ReadOnlySpan<double> Outputs(int output) => _outputs.AsSpan(output * Padded, Padded);

    /// <summary>Writes the outputs as a predictor gives them: [rows, outputs].</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void CopyOutputs(Span<float> rows)
    {
        var width = _outputs.Length / Padded;
        for (var output = 0; output < width; output++)
        {
            var column = Outputs(output)[..Count];
            for (var row = 0; row < column.Length; row++)
            {
                rows[(row * width) + output] = (float)column[row];
            }
        }
    }

    /// <summary>Sets the outputs to zero, for a model with other trees.</summary>
    public void ForgetTrees()
    {
        Array.Clear(_outputs);
        _addedTrees = 0;
    }

    /// <summary>
    /// Adds the newly finished trees to the outputs, in order. The bits do not depend on how many trees are added at once.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void AddNewTrees(TreeModel model)
    {
        Span<byte> reached = stackalloc byte[MaxRows];
        Span<double> steps = stackalloc double[byte.MaxValue + 1];
        var width = model.Shape.Outputs;
        for (; _addedTrees < model.Finished; _addedTrees++)
        {
            Walk(model, _addedTrees, model.Shape.Depth, reached);
            for (var output = 0; output < width; output++)
            {
                var leaves = model.Leaves(_addedTrees)[output..];
                for (var leaf = 0; leaf < model.Shape.Leaves; leaf++)
                {
                    steps[leaf] = leaves[leaf * width];
                }

                AddSteps(reached[..Count], steps, _outputs.AsSpan(output * Padded, Count));
            }
        }
    }

    /// <summary>Writes the node that each row reaches after some levels of a tree, counted from the left of that level.</summary>
    /// <remarks>Each node compares all rows. With vector instructions that is faster than to follow each row's path.</remarks>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Walk(TreeModel model, int tree, int levels, Span<byte> reached)
    {
        var nodes = MemoryMarshal.Cast<byte, Vector<byte>>(reached[..Padded]);
        var goesRight = MemoryMarshal.Cast<byte, Vector<byte>>(stackalloc byte[MaxRows])[..nodes.Length];
        nodes.Clear();
        for (var level = 0; level < levels; level++)
        {
            for (var node = 0; node < 1 << level; node++)
            {
                var (feature, bin) = model.Split(tree, (1 << level) - 1 + node);
                if (TreeBins.Splits(bin))
                {
                    MarkRight(nodes, node, Bins(feature), bin, goesRight);
                }
            }

            for (var i = 0; i < nodes.Length; i++)
            {
                nodes[i] += nodes[i] + (goesRight[i] & Vector<byte>.One);
                goesRight[i] = Vector<byte>.Zero;
            }
        }
    }

    // Bins are below 128, and signed bytes are faster to compare.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void MarkRight(
        ReadOnlySpan<Vector<byte>> nodes,
        int node,
        ReadOnlySpan<Vector<byte>> bins,
        int bin,
        Span<Vector<byte>> marks
    )
    {
        var here = new Vector<byte>((byte)node);
        var limit = new Vector<sbyte>((sbyte)bin);
        bins = bins[..nodes.Length];
        marks = marks[..nodes.Length];
        for (var i = 0; i < nodes.Length; i++)
        {
            marks[i] |= Vector.Equals(nodes[i], here) & Vector.AsVectorByte(Vector.GreaterThan(Vector.AsVectorSByte(bins[i]), limit));
        }
    }

    // With these lengths, the loop needs no check of an index.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddSteps(ReadOnlySpan<byte> reached, ReadOnlySpan<double> steps, Span<double> outputs)
    {
        steps = steps[..(byte.MaxValue + 1)];
        outputs = outputs[..reached.Length];
        for (var row = 0; row < reached.Length; row++)
        {
            outputs[row] += steps[reached[row]];
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void WriteBins(ReadOnlySpan<float> values, int step, Span<byte> bins)
    {
        for (var row = 0; row < bins.Length; row++)
        {
            bins[row] = (byte)TreeBins.Of(values[row * step]);
        }
    }
}
