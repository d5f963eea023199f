using FlameEdge.Federated.Aggregation.Robust;

namespace PressAgent;

/// <summary>
/// Combines the devices' changes of the model: of each parameter, the middle between the smallest and the largest change.
/// </summary>
public sealed class MidRange : IRobustRule
{
    /// <inheritdoc/>
    public int MinimumCount => 1;

    /// <inheritdoc/>
    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        var row = new float[rows.Length];
        var (low, high) = (new float[rows.Length], new float[rows.Length]);
        for (var device = 0; device < rows.Count; device++)
        {
            rows.Read(device, 0, row);
            for (var i = 0; i < row.Length; i++)
            {
                low[i] = device == 0 ? row[i] : Math.Min(low[i], row[i]);
                high[i] = device == 0 ? row[i] : Math.Max(high[i], row[i]);
            }
        }

        for (var i = 0; i < row.Length; i++)
        {
            result[i] = (low[i] + high[i]) / 2;
        }
    }
}
