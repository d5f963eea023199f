using FlameEdge.Federated.Aggregation.Robust;

namespace PressHost;

/// <summary>Takes a point between the smallest and the largest change of each parameter.</summary>
/// <param name="share">0 for the smallest, 1 for the largest.</param>
internal sealed class MidRange(float share) : IRobustRule
{
    public int MinimumCount => 1;

    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        var row = new float[rows.Length];
        var low = new float[rows.Length];
        var high = new float[rows.Length];
        for (var r = 0; r < rows.Count; r++)
        {
            rows.Read(r, 0, row);
            for (var i = 0; i < row.Length; i++)
            {
                (low[i], high[i]) = r == 0 ? (row[i], row[i]) : (Math.Min(low[i], row[i]), Math.Max(high[i], row[i]));
            }
        }

        for (var i = 0; i < row.Length; i++)
        {
            result[i] = low[i] + ((high[i] - low[i]) * share);
        }
    }
}
