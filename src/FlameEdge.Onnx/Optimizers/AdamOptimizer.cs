using FlameEdge.Onnx.Graphs;

namespace FlameEdge.Onnx.Optimizers;

/// <summary>
/// Adam: m = β₁ m + (1 - β₁) g; u = β₂ u + (1 - β₂) g²; p -= rate (m / (1 - β₁ᵗ)) / (√(u / (1 - β₂ᵗ)) + ε). Weight decay goes into the
/// gradient, or, decoupled (AdamW), p is first multiplied by 1 - rate decay.
/// </summary>
/// <remarks>
/// The state is M = m / (1 - β₁) and U = u / (1 - β₂), so g needs no factor. Step t then needs only scalars, which are computed outside
/// the graph in double: p -= A M / (√U + E).
/// </remarks>
/// <seealso href="https://arxiv.org/abs/1412.6980">Kingma and Ba 2015, algorithm 1</seealso>
/// <seealso href="https://arxiv.org/abs/1711.05101">Loshchilov and Hutter 2019, algorithm 2</seealso>
internal sealed class AdamOptimizer(double rate, double beta1, double beta2, double epsilon, double decay, bool isDecoupled) : IOptimizer
{
    public float GradientScale => 1;

    public IReadOnlyList<string> Slots => ["mean", "square"];

    public IReadOnlyList<string> Scalars => IsShrinking ? ["adam_rate", "adam_epsilon", "adam_kept"] : ["adam_rate", "adam_epsilon"];

    private bool IsShrinking => decay > 0 && isDecoupled;

    public void Write(long step, double rateFactor, Span<float> scalars)
    {
        // √(u / (1 - β₂ᵗ)) = q √U.
        var q = Math.Sqrt((1 - beta2) / (1 - Math.Pow(beta2, step)));
        scalars[0] = (float)(rate * rateFactor * (1 - beta1) / ((1 - Math.Pow(beta1, step)) * q));
        scalars[1] = (float)(epsilon / q);
        scalars[2..].Fill((float)(1 - (rate * rateFactor * decay)));
    }

    public OptimizerStep Step(Value parameter, Value gradient, IReadOnlyList<Value> slots, IReadOnlyList<Value> scalars)
    {
        var g = decay > 0 && !isDecoupled ? gradient.PlusMultiple((float)decay, parameter) : gradient;
        var mean = ((float)beta1 * slots[0]) + g;
        var square = ((float)beta2 * slots[1]) + (g * g);
        var kept = IsShrinking ? scalars[2] * parameter : parameter;
        var step = scalars[0] * mean / (square.Sqrt() + scalars[1]);
        return new OptimizerStep(kept - step, [mean, square]);
    }
}
