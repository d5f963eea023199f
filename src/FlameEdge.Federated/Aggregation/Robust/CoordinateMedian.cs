namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>
/// The median of each value over all updates. For an even number of updates, it is the mean of the two middle values. All updates have the
/// same weight.
/// </summary>
/// <seealso href="https://arxiv.org/abs/1803.01498">Yin et al. 2018, definition 1</seealso>
internal sealed class CoordinateMedian : IRobustRule
{
    public int MinimumCount => 1;

    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        var tile = new UpdateTile(rows, result.Length, MinimumCount);
        while (tile.MoveNext())
        {
            tile.SortColumns(rows.Count);
            tile.Mean((rows.Count - 1) / 2, (rows.Count / 2) + 1, result);
        }
    }
}
