using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation;

/// <summary>
/// An optimizer with a step size for each value: m ← β₁ m + (1 − β₁) D; the derived class updates v; x ← x + η m / (√v + τ). As published,
/// there is no bias correction, τ is outside the root, and v uses D, not m.
/// </summary>
/// <seealso href="https://arxiv.org/abs/2003.00295">Reddi et al. 2021, algorithm 2</seealso>
internal abstract class AdaptiveOptimizer : ServerOptimizer
{
    // Temporaries of one tile stay in the first-level cache and on the stack.
    private const int TileLength = 1024;

    private readonly float _eta;
    private readonly float _beta1;
    private readonly float _tau;
    private readonly Memory<float> _first;
    private readonly Memory<float> _second;

    /// <param name="layout">The model's layout.</param>
    /// <param name="eta">η, above 0.</param>
    /// <param name="beta1">β₁, in [0, 1).</param>
    /// <param name="tau">τ, above 0: the degree of adaptivity.</param>
    /// <param name="initialV">The initial value of each element of v, at least 0; null for τ², the paper's minimum.</param>
    protected AdaptiveOptimizer(ParameterLayout layout, double eta, double beta1, double tau, double? initialV)
        : base(layout)
    {
        _eta = Require(eta, eta > 0, nameof(eta), "above 0");
        _beta1 = Require(beta1, beta1 is >= 0 and < 1, nameof(beta1), "in [0, 1)");
        _tau = Require(tau, tau > 0, nameof(tau), "above 0");
        var start = initialV ?? tau * tau;
        _first = AddState("m");
        _second = AddState("v", Require(start, start >= 0, nameof(initialV), "at least 0"));
    }

    protected override void StepTrained(in RoundChange round, int offset, Span<float> model)
    {
        Span<float> buffer = stackalloc float[TileLength];
        for (var from = 0; from < model.Length; from += TileLength)
        {
            var length = Math.Min(TileLength, model.Length - from);
            var scratch = buffer[..length];
            var change = round.Mean.Slice(from, length);
            var first = _first.Span.Slice(offset + from, length);
            var second = _second.Span.Slice(offset + from, length);
            TensorPrimitives.Multiply(first, _beta1, first);
            TensorPrimitives.MultiplyAdd(change, 1 - _beta1, first, first);

            TensorPrimitives.Multiply(change, change, scratch);
            AddSquares(scratch, second);

            TensorPrimitives.Sqrt(second, scratch);
            TensorPrimitives.Add(scratch, _tau, scratch);
            TensorPrimitives.Divide(first, scratch, scratch);
            ParameterMath.AddScaled(scratch, _eta, model.Slice(from, length));
        }
    }

    /// <summary>Updates v from D². <paramref name="squares"/> may be overwritten.</summary>
    protected abstract void AddSquares(Span<float> squares, Span<float> v);
}
