using FlameEdge.Diagnostics;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>A module that turns samples into logits, with its tensors in flat buffers.</summary>
/// <param name="module">Maps [N, …sampleShape] to [N, classes]. The network disposes it.</param>
/// <param name="sampleShape">Dimensions of one sample.</param>
/// <param name="classCount">Logits per sample.</param>
/// <param name="tensors">The module's tensors. The network disposes them.</param>
/// <param name="start">Writes the first values, in the order of the layout.</param>
internal sealed class Network(
    nn.Module<Tensor, Tensor> module,
    IReadOnlyList<int> sampleShape,
    int classCount,
    FlatTensors tensors,
    FirstValues start
) : IDisposable
{
    public nn.Module<Tensor, Tensor> Module => module;

    public IReadOnlyList<int> SampleShape => sampleShape;

    public int FeatureCount { get; } = sampleShape.Aggregate(1, (product, size) => checked(product * size));

    public int ClassCount => classCount;

    public FlatTensors Tensors => tensors;

    /// <summary>True if the module may use random numbers during training, as dropout does.</summary>
    public bool MayDraw { get; init; }

    /// <summary>The number of outputs that the module has beyond the classes.</summary>
    public int SpareOutputs { get; init; }

    /// <summary>The name of a user's module in the job; null for a built-in model.</summary>
    public string? OwnName { get; init; }

    /// <summary>The logits [N, classes] of a batch. Call it within a dispose scope.</summary>
    /// <param name="samples">The batch. A user's module may change or dispose it.</param>
    /// <exception cref="UserCodeException">A user's module has failed.</exception>
    /// <exception cref="ModelMismatchException">The output of a user's module has the wrong shape or type.</exception>
    public Tensor LogitsOf(Tensor samples)
    {
        var outputs = OwnName is { } name ? CheckedOutputsOf(name, samples) : module.call(samples);
        return SpareOutputs == 0 ? outputs : outputs.narrow(1, 0, classCount);
    }

    /// <summary>Checks that a backward pass can start at these logits.</summary>
    /// <exception cref="UserCodeException">A user's module has cut them off from its parameters.</exception>
    public void RequireGradient(Tensor logits)
    {
        if (OwnName is { } name && !logits.requires_grad)
        {
            throw UserFaults.Unusable(
                UserFaults.Module,
                name,
                "gives an output without a gradient, so nothing would be learned; "
                    + "compute it from the registered layers without detach, argmax or no_grad"
            );
        }
    }

    public void Initialize(ulong seed) => start(seed, tensors.Values);

    /// <summary>The shape of a batch.</summary>
    public long[] BatchShape(int rows) => [rows, .. sampleShape.Select(size => (long)size)];

    public void Dispose()
    {
        tensors.Dispose();
        module.Dispose();
    }

    // A shape can depend on the mode and on the number of rows, so each output is checked.
    private Tensor CheckedOutputsOf(string name, Tensor samples)
    {
        var rows = samples.size(0);
        Tensor? outputs;
        try
        {
            outputs = module.call(samples);
        }
        catch (Exception error) when (UserFaults.IsWrapped(error))
        {
            throw UserFaults.Failed(UserFaults.Module, name, $"in forward, for {Batch()},", error);
        }

        outputs = ModuleOutput.Require(name, outputs);
        var width = classCount + SpareOutputs;
        return outputs.dim() == 2 && outputs.size(0) == rows && outputs.size(1) == width
            ? outputs
            : throw new ModelMismatchException(
                $"the module '{name}' must give [{rows}, {width}] for {Batch()}, not {UserFaults.TextOf(outputs.shape)}; "
                    + "keep the rows as the first dimension in forward"
            );

        string Batch() => $"samples {UserFaults.TextOf(BatchShape((int)rows))} in {(module.training ? "training" : "evaluation")} mode";
    }
}

/// <summary>Writes a model's initial values.</summary>
internal delegate void FirstValues(ulong seed, Span<float> values);
