using FlameEdge.Files;

namespace FlameEdge.Models;

/// <summary>Lets another thread dispose an engine's pass, or its trainer, while the pass runs.</summary>
internal sealed class GuardedPass : IGradientPass
{
    private readonly IGradientPass _pass;
    private readonly CallGuard _own;
    private readonly CallGuard _trainer;

    /// <param name="pass">The pass. Its spans must lie in managed memory, because callers read them after the call.</param>
    /// <param name="trainer">The guard of the trainer whose memory the pass uses.</param>
    public GuardedPass(IGradientPass pass, CallGuard trainer)
    {
        _pass = pass;
        _own = new(pass, pass.Dispose);
        _trainer = trainer;
    }

    /// <inheritdoc/>
    public ReadOnlySpan<float> ParameterGradients
    {
        get
        {
            using var trainer = _trainer.Enter();
            using var call = _own.Enter();
            return _pass.ParameterGradients;
        }
    }

    /// <inheritdoc/>
    public void Forward(ReadOnlyMemory<float> samples, Span<float> logits)
    {
        using var trainer = _trainer.Enter();
        using var call = _own.Enter();
        _pass.Forward(samples, logits);
    }

    /// <inheritdoc/>
    public ReadOnlySpan<float> Activation(int tap)
    {
        using var trainer = _trainer.Enter();
        using var call = _own.Enter();
        return _pass.Activation(tap);
    }

    /// <inheritdoc/>
    public void Backward(ReadOnlySpan<float> logitGradients)
    {
        using var trainer = _trainer.Enter();
        using var call = _own.Enter();
        _pass.Backward(logitGradients);
    }

    /// <inheritdoc/>
    public ReadOnlySpan<float> ActivationGradient(int tap)
    {
        using var trainer = _trainer.Enter();
        using var call = _own.Enter();
        return _pass.ActivationGradient(tap);
    }

    /// <inheritdoc/>
    public void Step(ReadOnlySpan<float> logitGradients)
    {
        using var trainer = _trainer.Enter();
        using var call = _own.Enter();
        _pass.Step(logitGradients);
    }

    /// <inheritdoc/>
    public void Dispose() => _own.Close();
}
