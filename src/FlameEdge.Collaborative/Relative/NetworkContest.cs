using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Relative;

/// <summary>Decides for each class whether the site's network or its relative specialists answer. Not thread-safe.</summary>
/// <remarks>Specialists are better with few labels, the network with many. The mean of recall and specificity decides.</remarks>
/// <param name="classCount">How many classes there can be.</param>
internal sealed class NetworkContest(int classCount) : IRemembered
{
    private const int FewestRows = 64;
    private const int FewestOfEachSide = 16;

    // About the last 256 rows of the class count, and as many of the others.
    private const double Kept = 1 - (1.0 / 256);

    // Each class has three counts for its own rows, then three for other rows: the network's decayed lead in correct answers, the decayed
    // row count, and the total row count.
    private const int Lead = 0;
    private const int Weight = 1;
    private const int Rows = 2;
    private const int Side = 3;
    private readonly double[] _counts = new double[classCount * 2 * Side];

    /// <summary>Counts a row that was classified before its label arrived.</summary>
    /// <param name="byNetwork">The class that the network predicted.</param>
    /// <param name="bySpecialists">The class that the specialists predicted; −1 for none.</param>
    public void Judge(int label, int byNetwork, int bySpecialists)
    {
        for (var other = 1; other < classCount; other++)
        {
            var isOfClass = label == other;
            var side = SideOf(other, isOfClass);
            var lead = ((byNetwork == other) == isOfClass ? 1 : 0) - ((bySpecialists == other) == isOfClass ? 1 : 0);
            side[Lead] = (side[Lead] * Kept) + lead;
            side[Weight] = (side[Weight] * Kept) + 1;
            side[Rows]++;
        }
    }

    /// <summary>Starts the contest for a class anew.</summary>
    public void Clear(int label) => _counts.AsSpan(2 * label * Side, 2 * Side).Clear();

    /// <summary>True if the network has been the better one for a class, on enough rows.</summary>
    public bool IsNetworkBetter(int label)
    {
        var own = SideOf(label, isOfClass: true);
        var others = SideOf(label, isOfClass: false);
        return Math.Min(own[Rows], others[Rows]) >= FewestOfEachSide
            && own[Rows] + others[Rows] >= FewestRows
            && (own[Lead] / own[Weight]) + (others[Lead] / others[Weight]) > 0;
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer) => writer.Numbers(_counts);

    /// <inheritdoc/>
    public void Read(SnapshotReader reader) => reader.Numbers(_counts);

    private Span<double> SideOf(int label, bool isOfClass) => _counts.AsSpan(((2 * label) + (isOfClass ? 0 : 1)) * Side, Side);
}
