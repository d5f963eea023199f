using FlameEdge.Live.Classifying;
using FlameEdge.Live.Numbers;
using FlameEdge.Models;

namespace FlameEdge.Live.Devices;

/// <summary>The outputs of a model: classes or measured values.</summary>
/// <param name="Classes">The classes that it knows.</param>
internal sealed record ModelOutputs(IReadOnlyList<string> Classes)
{
    /// <summary>The measured values.</summary>
    public IReadOnlyList<NumberLabel> Numbers { get; init; } = [];

    /// <summary>How far ahead the model predicts the values; null for the present.</summary>
    public TimeSpan? Ahead { get; init; }

    /// <summary>True until a model is open. The classes are then those of the dataset.</summary>
    public bool IsAssumed { get; init; }

    /// <summary>The outputs of a model.</summary>
    public static ModelOutputs Of(IWindowClassifier model) =>
        model is INumberModel numbers ? new([]) { Numbers = numbers.Labels, Ahead = numbers.Ahead } : new(model.Classes);

    /// <summary>True if both have the same classes, measured values and units, so that people see no difference.</summary>
    public bool IsSame(ModelOutputs other) =>
        IsAssumed == other.IsAssumed
        && Classes.SequenceEqual(other.Classes)
        && Ahead == other.Ahead
        && Numbers
            .Select(static label => (label.Column, label.Unit))
            .SequenceEqual(other.Numbers.Select(static label => (label.Column, label.Unit)));
}
