namespace FlameEdge.Torch.Native;

/// <summary>The output and gradients of a convolution, in row-major order.</summary>
internal sealed record ConvolutionResult(float[] Output, float[] InputGradient, float[] WeightGradient)
{
    // A library may use a transform that rounds slightly. A wrong result is off by whole numbers or is not finite.
    private const float Tolerance = 0.01f;

    /// <summary>True if all values agree within the tolerance. NaN never agrees.</summary>
    public bool IsSameAs(ConvolutionResult other) =>
        AreSame(Output, other.Output) && AreSame(InputGradient, other.InputGradient) && AreSame(WeightGradient, other.WeightGradient);

    private static bool AreSame(float[] left, float[] right) =>
        left.Length == right.Length && left.Zip(right).All(pair => MathF.Abs(pair.First - pair.Second) <= Tolerance);
}
