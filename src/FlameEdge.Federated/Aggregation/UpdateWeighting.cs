namespace FlameEdge.Federated.Aggregation;

/// <summary>How much a trainer's update counts in a round's mean.</summary>
public enum UpdateWeighting
{
    /// <summary>Each update is weighted by its number of samples.</summary>
    Samples,

    /// <summary>All updates have the same weight.</summary>
    Uniform,
}
