using System.Numerics.Tensors;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Aggregation.Personal;

/// <summary>
/// A personal model v that is trained beside the shared model and kept near it: v ← v − lr (∇F(v) + λ (v − w)). Here w is the model
/// received in this round.
/// </summary>
/// <remarks>
/// A trainer's proximal term pulls towards the model that it loaded, which is v here. So the trainer also needs the constant λ (v − w),
/// which <see cref="Begin"/> writes. The shared model is trained as usual. Not thread-safe; use one per client.
/// </remarks>
/// <seealso href="https://arxiv.org/abs/2012.04221">Li et al. 2021, algorithm 1</seealso>
internal sealed class Ditto
{
    private readonly ParameterLayout _layout;
    private readonly float[] _personal;

    /// <param name="layout">The model's layout.</param>
    /// <param name="lambda">λ, at least 0. With 0, the personal model ignores the shared one.</param>
    /// <param name="start">The personal model at the start.</param>
    public Ditto(ParameterLayout layout, double lambda, ReadOnlySpan<float> start)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(lambda);
        layout.RequireLength(start);
        _layout = layout;
        Lambda = lambda;
        _personal = start.ToArray();
        State = [new StateVector("personal", _personal)];
    }

    /// <summary>λ, the proximal strength for the personal model's trainer.</summary>
    public double Lambda { get; }

    /// <summary>The personal model. The trainer loads it, predictions use it, and a checkpoint stores it.</summary>
    public ReadOnlySpan<float> Personal => _personal;

    /// <summary>The vectors that a checkpoint stores.</summary>
    public IReadOnlyList<StateVector> State { get; }

    /// <summary>
    /// Writes the vector that is added to each gradient of the personal steps: λ (v − w). It uses v from before these steps.
    /// </summary>
    public void Begin(ReadOnlySpan<float> received, Span<float> correction)
    {
        _layout.RequireLength(received);
        _layout.RequireLength(correction);
        TensorPrimitives.Subtract(_personal, received, correction);
        TensorPrimitives.Multiply(correction, (float)Lambda, correction);
    }

    /// <summary>Stores the personal model after its training steps.</summary>
    public void Complete(ReadOnlySpan<float> trained)
    {
        _layout.RequireLength(trained);
        trained.CopyTo(_personal);
    }
}
