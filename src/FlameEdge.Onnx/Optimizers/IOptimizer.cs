using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Optimizers;

/// <summary>
/// Writes an optimizer step into the graph, with the same rule for every parameter. The settings become constants of the graph.
/// </summary>
internal interface IOptimizer
{
    /// <summary>
    /// The factor that the gradient must be multiplied by. Applied at the loss, it costs one small node. After the backward pass, it would
    /// cost one per parameter.
    /// </summary>
    float GradientScale { get; }

    /// <summary>The names of the optimizer's state tensors for each parameter. Each has the parameter's shape and starts at zero.</summary>
    IReadOnlyList<string> Slots { get; }

    /// <summary>The names of the optimizer's scalar inputs, which change from step to step.</summary>
    IReadOnlyList<string> Scalars { get; }

    /// <summary>Writes the scalars of step <paramref name="step"/>, counted from 1, for a share of the learning rate.</summary>
    void Write(long step, double rateFactor, Span<float> scalars);

    /// <summary>Appends one step; <paramref name="gradient"/> is scaled, slots and scalars come in the order of their names.</summary>
    OptimizerStep Step(Value parameter, Value gradient, IReadOnlyList<Value> slots, IReadOnlyList<Value> scalars);
}

/// <summary>The state after a step.</summary>
/// <param name="Parameter">The next parameter.</param>
/// <param name="Slots">The next slots, in order.</param>
internal sealed record OptimizerStep(Value Parameter, IReadOnlyList<Value> Slots);
