using FlameEdge.Live.Classifying;

namespace FlameEdge.Tests.Live.Questions;

/// <summary>A model that is as sure as the first value says; above 1 it names the second class.</summary>
internal sealed class ByConfidence : IWindowClassifier
{
    public IReadOnlyList<string> Classes { get; } = ["healthy", "bearing"];

    public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) =>
        window[0] > 1 ? (Classes[1], window[0] - 1) : (Classes[0], window[0]);

    public void Dispose() { }
}
