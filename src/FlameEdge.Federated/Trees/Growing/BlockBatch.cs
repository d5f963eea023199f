using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>Adds the blocks of a dataset to a round's sums, on one thread or on several. Not thread-safe.</summary>
/// <remarks>The threads first share a batch's blocks, then its levels. So the bits do not depend on the number of threads.</remarks>
internal sealed class BlockBatch(TreeShape shape, TrainingSpec training, float[] model)
{
    // A batch with this many sums in all its rows takes a few milliseconds, which is worth the start of threads. It needs about 6 MB.
    private const int SharedValues = 1 << 18;

    private readonly List<(RowSlopes Slopes, RowStrips Strips)> _slots = [];

    /// <summary>The most threads that help with so many rows.</summary>
    public static int ThreadsFor(TreeShape shape, long rows) => rows * (shape.Outputs + 2) < SharedValues ? 1 : shape.Depth + 1;

    /// <summary>Adds all rows, and their losses to <paramref name="loss"/>.</summary>
    public void Add(BinnedRows rows, DeviceSums sums, ref double loss, int threads, CancellationToken cancellationToken)
    {
        var size = threads == 1 ? 1 : Math.Max(threads, SharedValues / (RowBlock.MaxRows * (shape.Outputs + 2)));
        while (_slots.Count < Math.Min(size, rows.BlockCount))
        {
            _slots.Add((new(shape.Outputs, training), new(shape.Outputs)));
        }

        var blocks = new RowBlock[size];
        var losses = new double[size];
        for (var next = 0; next < rows.BlockCount; next += size)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var first = next;
            var count = Math.Min(size, rows.BlockCount - first);
            ForEach(count, threads, slot =>
            {
                var (slopes, strips) = _slots[slot];
                blocks[slot] = rows.BlockAt(first + slot, new(shape, model));
                losses[slot] = slopes.Compute(blocks[slot], rows.Data);
                strips.Write(slopes, blocks[slot].Count);
            });
            ForEach(shape.Depth + 1, threads, level =>
            {
                for (var slot = 0; slot < count; slot++)
                {
                    sums.Add(new(shape, model), level, blocks[slot], _slots[slot].Slopes, _slots[slot].Strips);
                }
            });
            foreach (var ofBlock in losses.AsSpan(0, count))
            {
                loss += ofBlock;
            }
        }
    }

    private static void ForEach(int count, int threads, Action<int> work)
    {
        if (threads > 1)
        {
            Parallel.For(0, count, new ParallelOptions { MaxDegreeOfParallelism = threads }, work);
            return;
        }

        for (var index = 0; index < count; index++)
        {
            work(index);
        }
    }
}
