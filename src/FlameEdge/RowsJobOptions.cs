using FlameEdge.Topology;

namespace FlameEdge;

/// <summary>What a job of <c>FlameEdgeJob.FromRows</c> learns, and what the columns of its rows mean.</summary>
public sealed class RowsJobOptions : RowsOptions
{
    /// <summary>The model to learn. The default is boosted trees, which suit most tables. Networks need no settings either.</summary>
    public ModelSpec Model { get; set; } = new() { Kind = ModelSpec.TreesKind };

    /// <summary>True if the label is a measured value, which <see cref="Prediction.Values"/> then has. False if it names classes.</summary>
    public bool PredictsNumbers { get; set; }
}
