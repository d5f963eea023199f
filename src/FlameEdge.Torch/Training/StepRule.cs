using FlameEdge.Topology;
using FlameEdge.Torch.Modules;
using TorchSharp;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Training;

/// <summary>
/// Computes the next parameters from the gradients. Applies the proximal term, the correction, clipping, and then the optimizer.
/// </summary>
internal sealed class StepRule : IDisposable
{
    private readonly FlatTensors _tensors;
    private readonly double? _clipNorm;
    private readonly Scalar? _proximal;
    private readonly Tensor? _anchor;
    private readonly IOptimizer _optimizer;
    private Tensor? _correction;

    public StepRule(TrainingSpec training, FlatTensors tensors)
    {
        var count = checked((int)tensors.Parameters.numel());
        _tensors = tensors;
        Rate = training.LearningRate;
        _clipNorm = training.ClipNorm;
        (_proximal, _anchor) = training.Proximal > 0 ? ((Scalar)training.Proximal, zeros(count)) : (null, null);
        _optimizer = training.Optimizer == OptimizerKind.Sgd ? new SgdOptimizer(training, count) : new AdamOptimizer(training, count);
    }

    /// <summary>The learning rate of the next steps.</summary>
    public double Rate { get; set; }

    /// <summary>Makes the current parameters the anchor of the proximal term.</summary>
    public void SetAnchor() => _anchor?.copy_(_tensors.Parameters);

    /// <summary>Sets the vector that is added to every gradient, in layout order; empty for none.</summary>
    public void SetCorrection(ReadOnlySpan<float> correction)
    {
        _correction?.Dispose();
        _correction = correction.IsEmpty ? null : tensor(correction[..checked((int)_tensors.Parameters.numel())].ToArray());
    }

    /// <summary>Sets the optimizer's state to zero.</summary>
    public void Reset() => _optimizer.Reset();

    /// <summary>Makes one step with the current gradients, and may overwrite them.</summary>
    public void Apply()
    {
        using var _ = no_grad();
        var parameters = _tensors.Parameters;
        var gradients = _tensors.Gradients;
        if (_anchor is not null)
        {
            using var way = parameters - _anchor;
            gradients.add_(way, _proximal!); // _proximal is set whenever _anchor is set.
        }

        if (_correction is not null)
        {
            gradients.add_(_correction);
        }

        if (_clipNorm is { } longest)
        {
            Clip(gradients, longest);
        }

        _optimizer.Step(parameters, gradients, Rate);
    }

    public void Dispose()
    {
        _correction?.Dispose();
        _anchor?.Dispose();
        _proximal?.Dispose();
        _optimizer.Dispose();
    }

    private static void Clip(Tensor gradients, double longest)
    {
        using var norm = gradients.norm();
        var factor = longest / (norm.item<float>() + 1e-6);
        if (factor < 1)
        {
            using Scalar scale = factor;
            gradients.mul_(scale);
        }
    }
}
