using System.Numerics.Tensors;
using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Trees.Growing;

/// <summary>One trainer's survey of a wide table in one round, within its gateway's floor. Not thread-safe.</summary>
/// <remarks>
/// The survey sends a sum of each feature for each class. If nearly all rows of a class have one value, that sum would show the others.
/// So these count with the common value, too. The same holds for the few rows that have another measured label than all the rest.
/// </remarks>
internal sealed class DeviceSurvey(TreeShape shape, TrainingSpec training, BinnedRows rows, SurveyRange range, RowFloor floor)
{
    // Rows are grouped by the first outputs, one bit for each.
    private const int MaxGroupingOutputs = 30;

    // The trees need the true bins, so the floor changes a copy.
    private readonly BinnedRows _rows = floor.IsSet ? new(rows.Data) : rows;

    private Dataset Data => _rows.Data;

    // For each measured label: its commonest slope, and the number of rows with another. A gateway has already left out its rare classes.
    private (float Slope, int Others)[] Common =>
        field ??= floor.IsSet && Data is { HasNumbers: true, Count: > 0 } ? [.. Enumerable.Range(0, shape.Outputs).Select(CommonOf)] : [];

    /// <summary>Adds the rows to the survey's cells.</summary>
    public void AddTo(DeviceSums sums, TreeModel model, CancellationToken cancellationToken)
    {
        var blocks = new RowBlock[_rows.BlockCount];
        for (var index = 0; index < blocks.Length; index++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            blocks[index] = _rows.BlockAt(index, model);
        }

        if (floor.IsSet)
        {
            HideRareValues(blocks, cancellationToken);
        }

        var slopes = new RowSlopes(shape.Outputs, training);
        var strips = new RowStrips(shape.Outputs);
        foreach (var block in blocks)
        {
            cancellationToken.ThrowIfCancellationRequested();
            slopes.Compute(block, Data);
            strips.Write(slopes, block.Count);
            sums.AddToSurvey(range, block, strips);
        }
    }

    /// <summary>Writes the scores of pairs into the update of the sums, and hides rare labels in it.</summary>
    public void Complete(Span<float> update, TreeModel model, CancellationToken cancellationToken)
    {
        var places = new SumPlaces(shape);
        PairScores.Write(_rows, model, range, floor, update.Slice(places.Curvatures + range.FirstCell, range.Count), cancellationToken);
        var bins = update.Slice(places.Rows + range.FirstCell, range.Count);
        for (var output = 0; output < Common.Length; output++)
        {
            if (floor.Withholds(Common[output].Others))
            {
                TensorPrimitives.Multiply(
                    bins,
                    Common[output].Slope,
                    update.Slice(places.CellSlopes(output) + range.FirstCell, range.Count)
                );
            }
        }
    }

    // No tree is finished yet, so a slope is the limited label.
    private float SlopeOf(int row, int output) =>
        (float)Math.Clamp(Data.Targets.Span[(row * shape.Outputs) + output], -training.HuberDelta, training.HuberDelta);

    private (float Slope, int Others) CommonOf(int output)
    {
        var (slope, count) = Enumerable.Range(0, Data.Count).CountBy(row => SlopeOf(row, output)).MaxBy(static slope => slope.Value);
        return (slope, Data.Count - count);
    }

    // A reader can subtract the rows with the common slope from a sum, so they are a group as a class is.
    private int GroupOf(int row)
    {
        var group = Data.HasNumbers ? 0 : Data.Labels.Span[row];
        for (var output = 0; output < Math.Min(Common.Length, MaxGroupingOutputs); output++)
        {
            var (slope, others) = Common[output];
            group |= Math.Min(others, Data.Count - others) >= floor.Rows && SlopeOf(row, output) == slope ? 1 << output : 0;
        }

        return group;
    }

    // The scores of pairs read the features beyond the range, too.
    private void HideRareValues(RowBlock[] blocks, CancellationToken cancellationToken)
    {
        int[][] groups = [.. Enumerable.Range(0, Data.Count).GroupBy(GroupOf).Select(static group => group.ToArray())];
        for (var feature = 0; feature < shape.Features; feature++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            foreach (var group in groups)
            {
                if (CoverOf(blocks, feature, group) is not { } cover)
                {
                    continue;
                }

                foreach (var row in group)
                {
                    blocks[row / RowBlock.MaxRows].SetBin(feature, row % RowBlock.MaxRows, cover);
                }
            }
        }
    }

    // The bin that all rows of a group count with; null if enough of them differ. A bin that too few rows have gives way to the mean's.
    private byte? CoverOf(RowBlock[] blocks, int feature, int[] group)
    {
        Span<int> counts = stackalloc int[TreeBins.Count];
        var commonest = 0;
        for (var seen = 1; seen <= group.Length; seen++)
        {
            var row = group[seen - 1];
            var bin = blocks[row / RowBlock.MaxRows].Bin(feature, row % RowBlock.MaxRows);
            counts[bin]++;
            commonest = counts[bin] > counts[commonest] ? bin : commonest;
            if (seen - counts[commonest] >= floor.Rows)
            {
                return null;
            }
        }

        return (byte)(counts[commonest] >= floor.Rows ? commonest : TreeBins.Of(0));
    }
}
