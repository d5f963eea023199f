using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Relative;

/// <summary>How a fault moves each value: the sum of both ends of its <see cref="FaultRange"/>, which is about twice its z.</summary>
/// <param name="range">The lowest and the highest z of each value in turn.</param>
internal sealed class FaultDirection(sbyte[] range)
{
    // Chosen on the recordings of docs/reports/canoe-machines.md, and on others. 0.4 and 0.6 give nearly the same.
    private const double LeastCosine = 0.5;

    // A value belongs to the fault from a z of about 3. In a weak fault, half of the largest move is enough.
    private const float ClearMove = 6;
    private const float ShareOfLargest = 0.5f;

    private readonly float[] _moves = [.. range.Chunk(2).Select(static ends => (float)(ends[0] + ends[1]))];

    /// <summary>True if a relative row points roughly the same way as the fault, whatever its size.</summary>
    public bool Fits(float[] row) =>
        PortableSums.Dot(row, _moves) > LeastCosine * Math.Sqrt((double)PortableSums.Dot(row, row) * PortableSums.Dot(_moves, _moves));

    /// <summary>A copy of a relative row with 0 for each value that the fault does not move, or moves the other way.</summary>
    public float[] PartOf(float[] row)
    {
        var least = Math.Min(ClearMove, ShareOfLargest * _moves.Max(Math.Abs));
        return [.. row.Zip(_moves, (z, move) => Math.Abs(move) >= least && z * move > 0 ? z : 0)];
    }
}
