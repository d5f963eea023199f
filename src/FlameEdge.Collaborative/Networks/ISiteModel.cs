using FlameEdge.Models;

namespace FlameEdge.Collaborative.Networks;

/// <summary>
/// A site's own network. Its forward and backward passes can be called separately, and its parameters can be read and set.
/// </summary>
/// <remarks>
/// A target needs <see cref="IGradientPass.Forward"/> and <see cref="IGradientPass.Step"/> alone; a helper's extraction needs the taps and
/// <see cref="Layers"/>. Not thread-safe; one per site.
/// </remarks>
public interface ISiteModel : IGradientPass
{
    /// <summary>The number of values in one sample.</summary>
    int FeatureCount { get; }

    /// <summary>The number of logits for one sample.</summary>
    int ClassCount { get; }

    /// <summary>The learning rate of <see cref="IGradientPass.Step"/>.</summary>
    float LearningRate { get; set; }

    /// <summary>
    /// The layers from samples to logits. Tap i of the pass is the ReLU output of layer i. Empty if only the logits are available; such a
    /// site can receive help but cannot give it.
    /// </summary>
    IReadOnlyList<UnitLayer> Layers { get; }

    /// <summary>All parameters, in the order of <see cref="Layers"/>.</summary>
    ReadOnlySpan<float> Parameters { get; }

    /// <summary>Replaces the parameters and resets the optimizer.</summary>
    void Load(ReadOnlySpan<float> parameters);
}
