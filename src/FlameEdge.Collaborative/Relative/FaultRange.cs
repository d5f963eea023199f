using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>The z that each value can have during a fault. A standstill moves values that the fault never did, and lies outside.</summary>
/// <remarks>
/// A fault ten times as strong has the z 3 · asinh(10 · sinh(z / 3)), which is below 2 z + 6 for every z. So it lies inside.
/// </remarks>
internal static class FaultRange
{
    private const double Tail = 0.1;
    private const double Factor = 2;
    private const double Margin = 6;

    /// <summary>The lowest and the highest z of each value in turn, as whole numbers.</summary>
    /// <param name="rows">The fault's relative rows.</param>
    public static sbyte[] Of(IReadOnlyList<float[]> rows) =>
        [
            .. from value in Enumerable.Range(0, rows[0].Length)
            let column = rows.Select(row => (double)row[value]).ToArray()
            let low = (Factor * Math.Min(Quantiles.Of(column, Tail), 0)) - Margin
            let high = (Factor * Math.Max(Quantiles.Of(column, 1 - Tail), 0)) + Margin
            from limit in new[] { low, high }
            select sbyte.CreateSaturating(Math.Round(limit)),
        ];

    /// <summary>True if all values of a relative row lie within the range.</summary>
    public static bool Holds(sbyte[] range, float[] row)
    {
        for (var value = 0; value < row.Length; value++)
        {
            var z = Math.Clamp(row[value], sbyte.MinValue, sbyte.MaxValue);
            if (z < range[2 * value] || z > range[(2 * value) + 1])
            {
                return false;
            }
        }

        return true;
    }
}
