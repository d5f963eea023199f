using static TorchSharp.torch;

namespace FlameEdge.Torch.Training;

/// <summary>Turns a gradient into a step, for all parameters at once.</summary>
internal interface IOptimizer : IDisposable
{
    /// <summary>Sets the optimizer's state to zero.</summary>
    void Reset();

    /// <summary>Updates <paramref name="parameters"/> [count] in place. May overwrite <paramref name="gradients"/> [count].</summary>
    void Step(Tensor parameters, Tensor gradients, double rate);
}
