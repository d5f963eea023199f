namespace FlameEdge.Federated.Ring;

/// <summary>
/// The schedule of a ring all-reduce: n − 1 steps that add up partial sums, then n − 1 steps that distribute the results. The ranges divide
/// the flat values, not the tensors. Every member thus sends 2 (n − 1) / n of the model, regardless of its layers.
/// </summary>
/// <seealso href="https://doi.org/10.1016/j.jpdc.2008.09.002">Patarasuk and Yuan 2009, bandwidth optimal all-reduce</seealso>
internal sealed class RingSchedule
{
    /// <param name="members">
    /// The number of members, at least 1. Their positions are 0..n−1, and the right neighbour has the next position.
    /// </param>
    /// <param name="length">The number of values of the model.</param>
    public RingSchedule(int members, int length)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(members);
        ArgumentOutOfRangeException.ThrowIfNegative(length);
        Members = members;
        Length = length;
    }

    /// <summary>The number of members n.</summary>
    public int Members { get; }

    /// <summary>The number of values of the model.</summary>
    public int Length { get; }

    /// <summary>Steps of both phases together: 2 (n − 1); a ring of one has none.</summary>
    public int Steps => 2 * (Members - 1);

    /// <summary>
    /// The range of a chunk. The first (length mod n) chunks are one value longer. Chunks beyond the last value are empty.
    /// </summary>
    public RingRange Chunk(int chunk)
    {
        var (size, longer) = Math.DivRem(Length, Members);
        var from = (chunk * size) + Math.Min(chunk, longer);
        return new RingRange(from, from + size + (chunk < longer ? 1 : 0));
    }

    /// <summary>True for a step in which received values are added. In later steps, they replace the member's values.</summary>
    public bool IsReduce(int step) => step < Members - 1;

    /// <summary>
    /// The chunk that member i sends to its right neighbour in step s, counted from 0. It is (i − s) mod n in the first phase. In step s′
    /// of the second phase, it is (i + 1 − s′) mod n.
    /// </summary>
    public int SentChunk(int member, int step) => IsReduce(step) ? Wrap(member - step) : Wrap(member + 1 - (step - (Members - 1)));

    /// <summary>The chunk that a member receives from its left neighbour in a step.</summary>
    public int ReceivedChunk(int member, int step) => SentChunk(Wrap(member - 1), step);

    private int Wrap(int index) => ((index % Members) + Members) % Members;
}
