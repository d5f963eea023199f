using FlameEdge.Telemetry;

namespace FlameEdge.Live.Classifying;

/// <summary>Names classes by a model that learns all the time.</summary>
internal sealed class LearnerClassifier(IWindowLearner learner) : IWindowClassifier
{
    /// <inheritdoc/>
    public IReadOnlyList<string> Classes => learner.Classes;

    /// <summary>The same as <see cref="Classify"/>, for a device, with the neighbour whose model says so.</summary>
    public NamedClass? Name(string? device, ReadOnlySpan<float> window) => learner.Name(device, window);

    /// <inheritdoc/>
    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) =>
        Name(null, window) is { } named ? (named.Class, named.Confidence) : null;

    /// <inheritdoc/>
    public void Dispose()
    {
        // The job's worker ends it.
    }
}
