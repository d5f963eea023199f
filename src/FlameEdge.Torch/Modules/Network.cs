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

    /// <summary>The logits [N, classes] of a batch.</summary>
    public Tensor LogitsOf(Tensor samples) => SpareOutputs == 0 ? module.call(samples) : module.call(samples).narrow(1, 0, classCount);

    public void Initialize(ulong seed) => start(seed, tensors.Values);

    /// <summary>The shape of a batch.</summary>
    public long[] BatchShape(int rows) => [rows, .. sampleShape.Select(size => (long)size)];

    public void Dispose()
    {
        tensors.Dispose();
        module.Dispose();
    }
}

/// <summary>Writes a model's initial values.</summary>
internal delegate void FirstValues(ulong seed, Span<float> values);
