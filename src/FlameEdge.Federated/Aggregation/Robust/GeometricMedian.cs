using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>
/// The point with the smallest sum of weighted distances to all updates. Smoothed Weiszfeld steps find it, starting from the weighted mean:
/// z ← Σ bᵢ xᵢ / Σ bᵢ, bᵢ = aᵢ / max(ν, ‖z − xᵢ‖₂).
/// </summary>
/// <remarks>
/// Each step reads the updates twice. It ends when no value moves by more than the tolerance, or after the given number of steps.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/1912.13445">Pillutla, Kakade and Harchaoui 2022, algorithm 2</seealso>
internal sealed class GeometricMedian : IRobustRule
{
    private readonly IReadOnlyList<long>? _weights;
    private readonly double _smoothing;
    private readonly double _tolerance;
    private readonly int _steps;

    /// <param name="weights">a, the weight of each update; null for equal weights.</param>
    /// <param name="smoothing">ν, above 0. Smaller distances are raised to ν.</param>
    /// <param name="steps">The maximum number of steps. The paper's authors find that a few are enough.</param>
    /// <param name="tolerance">A step that moves no value by more than this is the last; at least 0.</param>
    public GeometricMedian(IReadOnlyList<long>? weights = null, double smoothing = 1e-6, int steps = 100, double tolerance = 1e-6)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(smoothing);
        ArgumentOutOfRangeException.ThrowIfNegative(steps);
        ArgumentOutOfRangeException.ThrowIfNegative(tolerance);
        if (weights is not null && (weights.Count == 0 || weights.Any(weight => weight <= 0)))
        {
            throw new ArgumentException("weights must be positive", nameof(weights));
        }

        _weights = weights;
        _smoothing = smoothing;
        _steps = steps;
        _tolerance = tolerance;
    }

    public int MinimumCount => 1;

    public void Aggregate(IUpdateRows rows, Span<float> result)
    {
        if (_weights is not null && _weights.Count != rows.Count)
        {
            throw new ArgumentException($"{_weights.Count} weights for {rows.Count} updates", nameof(rows));
        }

        var tile = new UpdateTile(rows, result.Length, MinimumCount);
        double[] weights = [.. Enumerable.Range(0, rows.Count).Select(row => (double)(_weights?[row] ?? 1))];
        var point = new double[rows.Length];
        var moved = double.PositiveInfinity;
        Mean(tile, weights, point);
        for (var step = 0; step < _steps && moved > _tolerance; step++)
        {
            moved = Mean(tile, Attraction(tile, weights, point), point);
        }

        TensorPrimitives.ConvertSaturating<double, float>(point, result);
    }

    private double[] Attraction(UpdateTile tile, double[] weights, double[] point)
    {
        var squares = new double[weights.Length];
        while (tile.MoveNext())
        {
            for (var row = 0; row < weights.Length; row++)
            {
                var distance = PortableSums.Distance<double>(tile[row], point.AsSpan(tile.Offset, tile.Length));
                squares[row] += distance * distance;
            }
        }

        return [.. weights.Select((weight, row) => weight / Math.Max(_smoothing, Math.Sqrt(squares[row])))];
    }

    // The weighted mean of all updates; returns the largest move of a value.
    private static double Mean(UpdateTile tile, double[] weights, double[] point)
    {
        var total = weights.Sum();
        var moved = 0.0;
        double[] shares = [.. weights.Select(weight => weight / total)];
        while (tile.MoveNext())
        {
            var sum = tile.Sum(shares);
            var place = point.AsSpan(tile.Offset, tile.Length);
            TensorPrimitives.Subtract(place, sum, place);
            moved = Math.Max(moved, Math.Abs(TensorPrimitives.MaxMagnitude<double>(place)));
            sum.CopyTo(place);
        }

        return moved;
    }
}
