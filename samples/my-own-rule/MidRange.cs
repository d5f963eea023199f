using FlameEdge.Federated.Aggregation.Robust;

namespace MyOwnRule;

/// <summary>
/// A robust rule: for each value of the model, the middle between the smallest and the largest change, without the <paramref name="trim"/>
/// most extreme ones on each side.
/// </summary>
internal sealed class MidRange(int trim) : IRobustRule
{
    private const int Block = 1024;

    /// <inheritdoc/>
    public int MinimumCount => (2 * trim) + 1;

    /// <inheritdoc/>
    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        // Updates may be larger than the memory, so they are read in blocks.
        float[][] blocks = [.. Enumerable.Range(0, rows.Count).Select(_ => new float[Block])];
        var changes = new float[rows.Count];
        for (var offset = 0; offset < result.Length; offset += Block)
        {
            var block = result[offset..Math.Min(result.Length, offset + Block)];
            for (var row = 0; row < rows.Count; row++)
            {
                rows.Read(row, offset, blocks[row].AsSpan(0, block.Length));
            }

            for (var value = 0; value < block.Length; value++)
            {
                for (var row = 0; row < rows.Count; row++)
                {
                    changes[row] = blocks[row][value];
                }

                Array.Sort(changes);
                block[value] = (changes[trim] + changes[^(trim + 1)]) / 2;
            }
        }
    }
}
