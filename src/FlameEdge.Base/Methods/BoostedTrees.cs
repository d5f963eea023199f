namespace FlameEdge.Methods;

/// <summary>Gradient-boosted trees, which grow by one level in each round: <c>kind: trees</c>.</summary>
/// <param name="trees">The number of trees.</param>
/// <param name="depth">The levels of each tree.</param>
internal sealed class BoostedTrees(int trees, int depth) : LearningMethod
{
    // Finished trees leave no room for more, so each run grows its own.
    public override bool ContinuesLastRun => false;

    // Without a description, files would be read by the former rules, which know no trees.
    public override bool NeedsDescription => true;

    // A range without rows has only zeros.
    public override bool HasSparseUpdates => true;

    // The outputs change only when the first tree has all its levels.
    public override int WarmUpRounds => depth;

    public override string Fingerprint => $"trees={trees}|depth={depth}";
}
