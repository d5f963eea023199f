namespace FlameEdge.Topology;

/// <summary>What a job's model predicts: the values of the key <c>predict</c>.</summary>
internal enum PredictionKind
{
    /// <summary>One class for each row.</summary>
    Class,

    /// <summary>Measured values.</summary>
    Number,

    /// <summary>The prepared sample itself. The rows need no label.</summary>
    Input,

    /// <summary>Several classes at once, each from a column of 0 and 1.</summary>
    Classes,
}
