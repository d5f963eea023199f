namespace FlameEdge.Topology;

/// <summary>The limits and defaults of boosted trees.</summary>
internal static class TreeSettings
{
    public const int UsualTrees = 195;
    public const int MaxTrees = 2000;
    public const int UsualDepth = 5;
    public const int MinDepth = 2;
    public const int MaxDepth = 8;

    /// <summary>Features that a round tries at each level.</summary>
    public const int PlannedFeatures = 8;

    private const double UsualLearningRate = 0.2;

    // The share of a codec is written in tenths of a percent.
    private const double ShareSteps = 1000;

    /// <summary>
    /// The number of rounds that the model needs. Each round starts a tree, and the last tree needs a round for each of its levels.
    /// </summary>
    public static int RoundsOf(ModelSpec model) => (model.Trees ?? UsualTrees) + (model.Depth ?? UsualDepth);

    /// <summary>Applies the training defaults of trees to the given settings. Trees sum all rows, so they have no batches.</summary>
    public static TrainingSpec Above(TrainingSpec basis) => basis with { LearningRate = UsualLearningRate, BatchSize = null };

    /// <summary>A share of the model's values that holds all changes of one round, for any number of outputs.</summary>
    public static double ChangedShare(ModelSpec model)
    {
        var trees = model.Trees ?? UsualTrees;
        var depth = model.Depth ?? UsualDepth;

        // A round writes as many splits and leaves as one tree has, the plan, and the counter. One output gives the largest share.
        var tree = (2.0 * ((1 << depth) - 1)) + (1 << depth);
        var rest = (2.0 * PlannedFeatures * depth) + 1;
        return Math.Ceiling((tree + rest) / ((trees * tree) + rest) * ShareSteps) / ShareSteps;
    }
}
