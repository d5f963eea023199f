namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>
/// The mean of each value over all updates, without its b smallest and b largest entries. All updates have the same weight.
/// </summary>
/// <seealso href="https://arxiv.org/abs/1803.01498">Yin et al. 2018, definition 2 and algorithm 1</seealso>
internal sealed class TrimmedMean : IRobustRule
{
    private readonly int _trim;

    /// <param name="trim">b, how many entries are dropped on each side. It should be at least the expected number of attackers.</param>
    public TrimmedMean(int trim)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(trim);
        _trim = trim;
    }

    public int MinimumCount => (2 * _trim) + 1;

    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        var tile = new UpdateTile(rows, result.Length, MinimumCount);
        while (tile.MoveNext())
        {
            tile.SortColumns(rows.Count);
            tile.Mean(_trim, rows.Count - _trim, result);
        }
    }
}
