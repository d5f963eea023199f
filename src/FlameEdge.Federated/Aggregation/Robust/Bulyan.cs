namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>
/// The Bulyan rule. Krum picks θ = n − 2f updates one by one, and scores the remaining updates again after each pick. Each value of the
/// result is then the mean of the θ − 2f picked values nearest to their median.
/// </summary>
/// <remarks>
/// Late picks are scored by few neighbours: n_left − f − 2. For f = 1, the last pick would have none. So at least one neighbour is used,
/// and the last pick is not merely the lowest index.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/1802.07927">El Mhamdi, Guerraoui and Rouault 2018, the Bulyan rule; n ≥ 4f + 3</seealso>
internal sealed class Bulyan : IRobustRule
{
    private readonly int _attackers;

    /// <param name="attackers">f, how many of the updates may be hostile.</param>
    public Bulyan(int attackers)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(attackers);
        _attackers = attackers;
    }

    public int MinimumCount => (4 * _attackers) + 3;

    /// <summary>The indices of the picks, in the order they are picked.</summary>
    /// <exception cref="ArgumentException">There are fewer updates than <see cref="MinimumCount"/>, or a value is not finite.</exception>
    public IReadOnlyList<int> Select(IUpdateRows rows)
    {
        var distances = new PairDistances(rows, rows.Length, MinimumCount);
        var left = Enumerable.Range(0, rows.Count).ToList();
        var picks = new List<int>();
        while (picks.Count < rows.Count - (2 * _attackers))
        {
            var scores = distances.Scores(left, Math.Clamp(left.Count - _attackers - 2, Math.Min(1, left.Count - 1), left.Count - 1));
            var best = Array.IndexOf(scores, scores.Min());
            picks.Add(left[best]);
            left.RemoveAt(best);
        }

        return picks;
    }

    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        int[] picks = [.. Select(rows).Order()];
        var kept = picks.Length - (2 * _attackers);
        var tile = new UpdateTile(rows, result.Length, MinimumCount);
        while (tile.MoveNext())
        {
            tile.Keep(picks);
            tile.SortColumns(picks.Length);
            for (var column = 0; column < tile.Length; column++)
            {
                result[tile.Offset + column] = MeanAroundMedian(tile, column, picks.Length, kept);
            }
        }
    }

    // The values nearest to the median are adjacent when sorted, so the farther end is dropped until enough are gone. The kept count has
    // the same parity as the total. So two ends equally far from the median of an even count never compete for the last place.
    private static float MeanAroundMedian(UpdateTile sorted, int column, int count, int kept)
    {
        var median = (sorted[(count - 1) / 2][column] + sorted[count / 2][column]) / 2;
        var from = 0;
        var to = count;
        while (to - from > kept)
        {
            if (median - sorted[from][column] > sorted[to - 1][column] - median)
            {
                from++;
            }
            else
            {
                to--;
            }
        }

        var sum = 0.0;
        for (var row = from; row < to; row++)
        {
            sum += sorted[row][column];
        }

        return (float)(sum / kept);
    }
}
