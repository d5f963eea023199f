using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation.Corrections;

/// <summary>
/// The client's part of SCAFFOLD: gradient − cᵢ + c, and by option II cᵢ⁺ = cᵢ − c + (x − y) / (K lr). The client also sends cᵢ⁺ − cᵢ.
/// </summary>
/// <remarks>
/// The local steps must be plain SGD with one step size. With momentum, (x − y) / (K lr) is not the mean of the gradients. Use it with
/// <see cref="ScaffoldServer"/>.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/1910.06378">Karimireddy et al. 2020, algorithm 1, equations 3 and 4</seealso>
internal sealed class ScaffoldClient : ClientCorrection
{
    private readonly double _learningRate;
    private readonly Memory<float> _own;
    private readonly float[] _shared;

    /// <param name="layout">The model's layout.</param>
    /// <param name="learningRate">Size of the local steps, above 0.</param>
    public ScaffoldClient(ParameterLayout layout, double learningRate)
        : base(layout)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(learningRate);
        _learningRate = learningRate;
        _own = AddState("c");
        _shared = new float[layout.Length];
    }

    public override bool SendsSecond => true;

    protected override bool Correct(ReadOnlySpan<float> shared, Span<float> correction)
    {
        Layout.RequireLength(shared);
        shared.CopyTo(_shared);
        TensorPrimitives.Subtract(_shared, _own.Span, correction);
        return true;
    }

    protected override double Finish(in LocalWork work, Span<float> change, Span<float> second)
    {
        second.Clear();
        var scale = -1 / (float)(work.Steps * _learningRate * work.RateFactor);
        foreach (var run in Runs)
        {
            if (run.Kind == ParameterKind.Buffer)
            {
                continue;
            }

            // cᵢ⁺ − cᵢ = (x − y) / (K lr) − c
            var part = second.Slice(run.Offset, run.Length);
            ParameterMath.AddScaled(change.Slice(run.Offset, run.Length), scale, part);
            TensorPrimitives.Subtract(part, _shared.AsSpan(run.Offset, run.Length), part);
            ParameterMath.AddScaled(part, 1, _own.Span.Slice(run.Offset, run.Length));
        }

        return 1;
    }
}
