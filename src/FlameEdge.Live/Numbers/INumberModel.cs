using FlameEdge.Live.Classifying;
using FlameEdge.Models;

namespace FlameEdge.Live.Numbers;

/// <summary>A model that predicts measured values for windows, such as a power in kW. It predicts no classes. Not thread-safe.</summary>
internal interface INumberModel : IWindowClassifier
{
    /// <summary>The measured values that the model predicts, with their units.</summary>
    IReadOnlyList<NumberLabel> Labels { get; }

    /// <summary>How far ahead of the window the model predicts; null for the window's own time.</summary>
    TimeSpan? Ahead { get; }

    /// <summary>The index of each of <see cref="Labels"/> in a window; -1 if windows do not contain the label.</summary>
    IReadOnlyList<int> Places { get; }

    /// <summary>The values of earlier windows that the model needs as inputs.</summary>
    IReadOnlyList<OlderValue> Older { get; }

    /// <summary>Predicts the measured values of windows.</summary>
    /// <param name="windows">The values of each window, then its <see cref="Older"/> values.</param>
    /// <returns>
    /// [windows, <see cref="Labels"/>], each in its own unit; NaN if a feature is missing and the model has no replacement for it.
    /// </returns>
    float[] Predict(IReadOnlyList<float[]> windows);

    IReadOnlyList<string> IWindowClassifier.Classes => [];

    (string Class, double Confidence)? IWindowClassifier.Classify(ReadOnlySpan<float> window) => null;
}

/// <summary>A value of an earlier window.</summary>
/// <param name="Place">The value's index in the window.</param>
/// <param name="Age">How much earlier that window was.</param>
internal readonly record struct OlderValue(int Place, TimeSpan Age);
