using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>The mean of the updates after their norms are limited to C. Each update is multiplied by min(1, C / ‖update‖₂).</summary>
/// <remarks>If updates are added to a running sum, it is enough to call <see cref="Clip"/> on each one.</remarks>
/// <seealso href="https://arxiv.org/abs/1911.07963">Sun et al. 2019, norm clipping</seealso>
internal sealed class NormClipping : IRobustRule
{
    private readonly double _limit;

    /// <param name="limit">C, above 0.</param>
    public NormClipping(double limit)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(limit);
        _limit = limit;
    }

    public int MinimumCount => 1;

    /// <summary>The factor that scales an update of this norm down to the limit, in (0, 1].</summary>
    public static double Factor(double norm, double limit) => norm <= limit ? 1 : limit / norm;

    /// <summary>Scales an update down to the limit, and returns its original norm.</summary>
    public static double Clip(Span<float> update, double limit)
    {
        var norm = Parameters.ParameterMath.Norm(update);
        if (norm > limit)
        {
            TensorPrimitives.Multiply(update, (float)Factor(norm, limit), update);
        }

        return norm;
    }

    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        var tile = new UpdateTile(rows, result.Length, MinimumCount);
        var squares = new double[rows.Count];
        while (tile.MoveNext())
        {
            for (var row = 0; row < squares.Length; row++)
            {
                squares[row] += PortableSums.SumOfSquares<double>(tile[row]);
            }
        }

        double[] factors = [.. squares.Select(square => Factor(Math.Sqrt(square), _limit) / rows.Count)];
        while (tile.MoveNext())
        {
            TensorPrimitives.ConvertSaturating<double, float>(tile.Sum(factors), result.Slice(tile.Offset, tile.Length));
        }
    }
}
