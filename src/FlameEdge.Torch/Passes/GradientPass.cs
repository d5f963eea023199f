using System.Runtime.InteropServices;
using FlameEdge.Models;
using FlameEdge.Torch.Modules;
using FlameEdge.Torch.Native;
using FlameEdge.Torch.Training;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Passes;

/// <summary>Runs separate forward and backward passes on a network in evaluation mode.</summary>
internal sealed class GradientPass : IGradientPass
{
    private readonly Network _network;
    private readonly StepRule _rule;
    private readonly int _threads;
    private readonly Action[] _removals;
    private readonly Tensor?[] _activations;
    private readonly Tensor?[] _gradients;
    private readonly ManagedCopy[] _activationCopies;
    private readonly ManagedCopy[] _gradientCopies;
    private readonly ManagedCopy _parameterCopy = new();
    private Tensor? _logits;

    public GradientPass(Network network, StepRule rule, IReadOnlyList<(nn.Module<Tensor, Tensor> Module, bool IsInput)> taps, int threads)
    {
        _network = network;
        _rule = rule;
        _threads = threads;
        _activations = new Tensor?[taps.Count];
        _gradients = new Tensor?[taps.Count];
        _activationCopies = [.. taps.Select(static _ => new ManagedCopy())];
        _gradientCopies = [.. taps.Select(static _ => new ManagedCopy())];
        _removals = [.. taps.Select((point, tap) => Watch(point.Module, point.IsInput, tap))];
    }

    public ReadOnlySpan<float> ParameterGradients => _parameterCopy.Of(_network.Tensors.GradientValues);

    public void Forward(ReadOnlyMemory<float> samples, Span<float> logits)
    {
        var rows = samples.Length / _network.FeatureCount;
        if (rows * _network.FeatureCount != samples.Length || logits.Length != rows * _network.ClassCount)
        {
            throw new ArgumentException(
                $"each row needs {_network.FeatureCount} values and {_network.ClassCount} logits, but got {samples.Length} and {logits.Length} in all",
                nameof(samples)
            );
        }

        Release();
        using var threads = new ThreadLimit(_threads);
        using var scope = NewDisposeScope();
        _network.Module.eval();
        // The input requires a gradient, so that an activation gets one even if all layers before it are frozen.
        var input = zeros(_network.BatchShape(rows), requires_grad: _activations.Length > 0);
        samples.Span.CopyTo(ValuesOf(input));
        _logits = scope.Detach(_network.LogitsOf(input).contiguous());
        ValuesOf(_logits).CopyTo(logits);
    }

    public ReadOnlySpan<float> Activation(int tap) => _activationCopies[tap].Of(ValuesOf(_activations[tap] ?? throw NoForward()));

    public void Backward(ReadOnlySpan<float> logitGradients)
    {
        var logits = _logits ?? throw NoForward();
        if (logitGradients.Length != logits.numel())
        {
            throw new ArgumentException($"the logits are {logits.numel()} values, not {logitGradients.Length}", nameof(logitGradients));
        }

        using var threads = new ThreadLimit(_threads);
        using var scope = NewDisposeScope();
        _parameterCopy.Outdate();
        _network.Tensors.Gradients.zero_();
        foreach (var activation in _activations)
        {
            activation?.grad?.zero_();
        }

        var seed = zeros(logits.shape);
        logitGradients.CopyTo(ValuesOf(seed));
        _network.RequireGradient(logits);
        try
        {
            logits.backward([seed], retain_graph: true);
        }
        catch (Exception error) when (UserFaults.IsWrapped(error) && _network.OwnName is { } module)
        {
            throw UserFaults.Failed(UserFaults.Module, module, "in the backward pass", error);
        }

        for (var tap = 0; tap < _gradients.Length; tap++)
        {
            _gradientCopies[tap].Outdate();
            _gradients[tap]?.Dispose();
            _gradients[tap] = _activations[tap] is { } activation
                ? scope.Detach(activation.grad?.contiguous() ?? zeros(activation.shape))
                : null;
        }
    }

    public ReadOnlySpan<float> ActivationGradient(int tap) =>
        _gradientCopies[tap].Of(ValuesOf(_gradients[tap] ?? throw new InvalidOperationException("there was no backward pass yet")));

    public void Step(ReadOnlySpan<float> logitGradients)
    {
        Backward(logitGradients);
        using var threads = new ThreadLimit(_threads);
        _rule.Apply();

        // The logits belong to the parameters before the step.
        _logits?.Dispose();
        _logits = null;
    }

    public void Dispose()
    {
        Release();
        Array.ForEach(_removals, remove => remove());
    }

    // Returns the action that removes the hook.
    private Action Watch(nn.Module<Tensor, Tensor> module, bool isInput, int tap) =>
        isInput
            ? module.register_forward_pre_hook((_, input) => Keep(tap, input)).remove
            : module.register_forward_hook((_, _, output) => Keep(tap, output)).remove;

    // Passes on a copy, because the next layer may overwrite it in place or dispose it.
    private Tensor Keep(int tap, Tensor output)
    {
        _activations[tap]?.Dispose();
        var activation = output.contiguous().DetachFromDisposeScope();
        if (activation.requires_grad)
        {
            activation.retain_grad();
        }

        _activations[tap] = activation;
        _activationCopies[tap].Outdate();
        return activation.clone();
    }

    private void Release()
    {
        _logits?.Dispose();
        _logits = null;
        for (var tap = 0; tap < _activations.Length; tap++)
        {
            _activations[tap]?.Dispose();
            _gradients[tap]?.Dispose();
            _activations[tap] = _gradients[tap] = null;
        }
    }

    private static Span<float> ValuesOf(Tensor tensor) => MemoryMarshal.Cast<byte, float>(tensor.bytes);

    private static InvalidOperationException NoForward() => new("call Forward first, and again after every step");
}
