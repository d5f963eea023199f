namespace FlameEdge.Onnx.Gradients;

/// <summary>How the gradient passes one operator.</summary>
/// <param name="Operator">The operator's ONNX name.</param>
/// <param name="Differentiate">
/// Computes the inputs' gradients from the output's gradient; null if no gradient passes, as for <c>Shape</c>.
/// </param>
/// <param name="Weights">The positions of the inputs at which a stored tensor is a trainable weight, bias or scale.</param>
internal sealed record GradientRule(string Operator, Action<NodeGradient>? Differentiate, params int[] Weights)
{
    /// <summary>True if a gradient passes every output of the operator, not only the first.</summary>
    public bool HasSeveralOutputs { get; init; }
}
