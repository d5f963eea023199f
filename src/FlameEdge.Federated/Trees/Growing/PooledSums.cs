namespace FlameEdge.Federated.Trees.Growing;

/// <summary>The sums over the rows of all trainers, and the splits and leaves that follow from them.</summary>
/// <remarks>Codecs round the sums, and a damaged update may hold any finite values. All results are finite nevertheless.</remarks>
/// <param name="mean">The mean of the updates, weighted by rows.</param>
/// <param name="rows">The rows of all updates.</param>
/// <seealso href="https://arxiv.org/abs/1603.02754">Chen and Guestrin 2016, equations 5 and 7</seealso>
internal readonly ref struct PooledSums(TreeShape shape, ReadOnlySpan<float> mean, double rows)
{
    // This is added to each curvature, and draws leaves with few rows towards zero.
    private const double Ridge = 1;

    // Each side of a split needs five rows. The half allows for rounding.
    private const double FewRows = 4.5;

    // Where the curvature is near zero, Newton's step would be far too long.
    private const double LongestStep = 4;

    private readonly ReadOnlySpan<float> _mean = mean;
    private readonly SumPlaces _places = new(shape);

    /// <summary>The step of one output that lowers the loss of a leaf's rows most.</summary>
    public double Step(int leaf, int output)
    {
        var slope = _mean[_places.LeafSlopes(output) + leaf] * rows;
        var curvature = _mean[_places.LeafCurvatures(output) + leaf] * rows;
        return Math.Clamp(slope / Damped(curvature), -LongestStep, LongestStep);
    }

    /// <summary>
    /// Finds a node's split with the largest gain; the first one if gains are equal. A node without a positive gain gets no split.
    /// </summary>
    public (int Feature, int Bin, double Gain) BestSplit(TreeModel model, int level, int node)
    {
        var best = (Feature: 0, Bin: TreeBins.NoSplit, Gain: 0.0);
        for (var place = 0; place < TreeShape.Planned; place++)
        {
            var (feature, shift) = model.Planned(level, place);
            var first = (node * TreeShape.CellsOfNode) + (place * TreeBins.Cells);
            for (var left = 1; left < TreeBins.Cells; left++)
            {
                var bin = (left * TreeBins.CellWidth) - shift - 1;
                if (TreeBins.Splits(bin) && Gain(first, left) is var gain && gain > best.Gain)
                {
                    best = (feature, bin, gain);
                }
            }
        }

        return best;
    }

    private static double Damped(double curvature) => Math.Max(curvature, 0) + Ridge;

    private double Gain(int first, int leftCells)
    {
        var count = Sides(_places.Rows + first, leftCells);
        if (Math.Min(count.Left, count.Right) <= FewRows)
        {
            return 0;
        }

        var left = 0.0;
        var right = 0.0;
        var both = 0.0;
        for (var output = 0; output < shape.Outputs; output++)
        {
            var slope = Sides(_places.CellSlopes(output) + first, leftCells);
            left += slope.Left * slope.Left;
            right += slope.Right * slope.Right;
            both += (slope.Left + slope.Right) * (slope.Left + slope.Right);
        }

        var curvature = Sides(_places.Curvatures + first, leftCells);
        return (left / Damped(curvature.Left)) + (right / Damped(curvature.Right)) - (both / Damped(curvature.Left + curvature.Right));
    }

    private (double Left, double Right) Sides(int offset, int leftCells)
    {
        var cells = _mean.Slice(offset, TreeBins.Cells);
        return (Total(cells[..leftCells]), Total(cells[leftCells..]));
    }

    private double Total(ReadOnlySpan<float> shares)
    {
        var total = 0.0;
        foreach (var share in shares)
        {
            total += share;
        }

        return total * rows;
    }
}
