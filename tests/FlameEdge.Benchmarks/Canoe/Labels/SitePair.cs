namespace FlameEdge.Benchmarks.Canoe.Labels;

/// <summary>The recordings of two sites. Each array has the rows of each class, in the order of time.</summary>
/// <param name="Set">The name of the data set.</param>
/// <param name="Target">What the site with few labels may learn.</param>
/// <param name="Test">Other blocks of the target's recordings.</param>
/// <param name="Helper">What its neighbour may learn.</param>
/// <param name="FirstFault">1 if class 0 is the healthy state, which is never the fault. Otherwise 0.</param>
internal sealed record SitePair(string Set, float[][][] Target, float[][][] Test, float[][][] Helper, int FirstFault)
{
    public int Classes => Test.Length;

    /// <summary>Keeps every third block of the target's rows for the test.</summary>
    public static SitePair InBlocks(string set, float[][][] target, float[][][] helper, int blockRows, int firstFault)
    {
        float[][][] Part(bool isTest) => [.. target.Select(rows => rows.Where((_, at) => at / blockRows % 3 == 1 == isTest).ToArray())];
        return new(set, Part(isTest: false), Part(isTest: true), helper, firstFault);
    }
}
