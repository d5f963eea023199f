using FlameEdge.Telemetry;

namespace FlameEdge.Live.Classifying;

/// <summary>Classifies windows with a model that learns continuously.</summary>
internal sealed class LearnerClassifier(IWindowLearner learner) : IWindowClassifier
{
    /// <inheritdoc/>
    public IReadOnlyList<string> Classes => learner.Classes;

    /// <summary>Like <see cref="Classify"/>, but for a given device, and with the neighbour whose model named the class.</summary>
    public NamedClass? Name(string? device, ReadOnlySpan<float> window) => learner.Name(device, window);

    /// <inheritdoc cref="IWindowLearner.MayName"/>
    public bool MayName(string name) => learner.MayName(name);

    /// <inheritdoc/>
    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) =>
        Name(null, window) is { } named ? (named.Class, named.Confidence) : null;

    /// <inheritdoc/>
    public void Dispose()
    {
        // The job's worker owns the learner.
    }
}
