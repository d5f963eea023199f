using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Counts how often the dataset's <c>label</c> gives each class. Not thread-safe.</summary>
/// <remarks>Answers do not count, because people mark faults more often than healthy periods.</remarks>
/// <param name="classCount">The maximum number of classes.</param>
internal sealed class LabelMix(int classCount) : IRemembered
{
    private const int FewestRows = 64;

    // About the last 4096 rows count, so that one long fault does not decide.
    private const double Kept = 1 - (1.0 / 4096);
    private readonly double[] _rows = new double[classCount];

    /// <summary>
    /// True if at least three classes occur, including the first, and the first has less than half of the rows. The classes then describe
    /// kinds of things, and none is a usual state.
    /// </summary>
    public bool LacksUsualState { get; private set; }

    /// <summary>Counts a row.</summary>
    public void Add(int label)
    {
        for (var other = 0; other < _rows.Length; other++)
        {
            _rows[other] = (_rows[other] * Kept) + (other == label ? 1 : 0);
        }

        Decide();
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) => writer.Numbers(_rows);

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        reader.Numbers(_rows);
        Decide();
    }

    private void Decide()
    {
        var all = _rows.Sum();
        LacksUsualState = all >= FewestRows && _rows[0] >= 1 && _rows[0] < all / 2 && _rows.Count(static rows => rows >= 1) > 2;
    }
}
