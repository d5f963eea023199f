using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Losses;

/// <summary>
/// The function that training minimizes. It appends its nodes to the forward graph and provides the start of the backward pass.
/// </summary>
internal interface ILoss
{
    /// <summary>The values of the forward graph that the loss reads.</summary>
    IReadOnlyList<string> Outputs { get; }

    /// <summary>Appends the loss, the gradients of the values that it reads, and its own graph inputs, such as labels.</summary>
    /// <exception cref="Diagnostics.ModelMismatchException">A value that the loss reads has the wrong shape.</exception>
    LossNodes Append(GraphWriter graph, ValueTypes types);
}

/// <summary>A loss within a graph.</summary>
/// <param name="Loss">The loss, a float32 scalar.</param>
/// <param name="Seeds">The values of the forward graph that the loss reads, each with its gradient.</param>
internal sealed record LossNodes(Value Loss, IReadOnlyList<(string Value, Value Gradient)> Seeds);
