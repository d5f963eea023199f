namespace FlameEdge.Collaborative.Networks;

/// <summary>
/// The frozen lower layers of a large model, such as a public one that many sites have. It turns samples into features and is never
/// trained.
/// </summary>
/// <remarks>
/// If target and helper have the same backbone, specialists use its features, and packets carry none of its weights (§4.6, our design).
/// </remarks>
public interface IBackbone : IDisposable
{
    /// <summary>The hash of the backbone's content. Sites with equal hashes calculate the same features.</summary>
    ulong ContentHash { get; }

    /// <summary>The number of values in one sample.</summary>
    int SampleSize { get; }

    /// <summary>The number of features for one sample.</summary>
    int FeatureCount { get; }

    /// <summary>Turns samples [rows, values] into features [rows, features].</summary>
    ReadOnlyMemory<float> Apply(ReadOnlyMemory<float> samples);
}
