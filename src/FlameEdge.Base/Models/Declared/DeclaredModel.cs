using FlameEdge.Diagnostics;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Models.Declared;

/// <summary>
/// A model that a job declares by kind, with its layers, tensors and initial values. Every engine builds the same model, so one job can mix
/// engines.
/// </summary>
public sealed class DeclaredModel
{
    /// <summary>The maximum number of parameters in a model. They must fit one buffer.</summary>
    internal const int MaxValues = int.MaxValue;

    // Counts are capped at this value, so that sums of their bytes fit a long.
    private const long MaxCounted = 1L << 44;

    // With a fixed seed, frozen layers are the same on every worker and are never sent.
    private const ulong FrozenSeed = 0;
    private static readonly string[] s_activations = ["relu", "tanh", "sigmoid"];

    private DeclaredModel(ModelSpec spec, IReadOnlyList<int> sampleShape, IReadOnlyList<Layer> layers)
    {
        Kind = spec.Kind;
        SampleShape = sampleShape;
        Layers = layers;
        Tensors = ParameterLayout.Of(layers.SelectMany(TensorsOf));
        var frozen = FrozenTensors.Of(spec, [.. Tensors.Entries.Select(entry => entry.Name)]);
        Layout = ParameterLayout.Of(
            Tensors.Entries.Where(entry => !frozen.Contains(entry.Name)).Select(entry => (entry.Name, entry.Shape, entry.Kind))
        );
    }

    /// <summary><c>softmax</c>, <c>mlp</c>, <c>lenet</c> or <c>cnn</c>.</summary>
    public string Kind { get; }

    /// <summary>Dimensions of one sample.</summary>
    public IReadOnlyList<int> SampleShape { get; }

    /// <summary>The layers from samples to logits.</summary>
    public IReadOnlyList<Layer> Layers { get; }

    /// <summary>All tensors, the frozen ones included.</summary>
    public ParameterLayout Tensors { get; }

    /// <summary>The tensors that are learned.</summary>
    public ParameterLayout Layout { get; }

    /// <summary>True if <paramref name="spec"/> is declared by kind rather than read from a file or a program.</summary>
    public static bool IsDeclared(ModelSpec spec) => spec.Kind is "softmax" or "mlp" or "lenet" or "cnn";

    /// <summary>Builds the model that <paramref name="spec"/> declares, for the given sample shape and number of classes.</summary>
    /// <exception cref="ModelMismatchException">There is no such model, or it cannot take such samples.</exception>
    public static DeclaredModel Of(ModelSpec spec, IReadOnlyList<int> sampleShape, int classCount)
    {
        var count = CountOf(spec, sampleShape, classCount);
        return count <= MaxValues
            ? new DeclaredModel(spec, sampleShape, LayersOf(spec, sampleShape, classCount))
            : throw new ModelMismatchException($"the model has {count} parameters, and at most {MaxValues} are possible; make it smaller");
    }

    /// <summary>Counts a model's parameters, even if the model is too large to build.</summary>
    /// <exception cref="ModelMismatchException">There is no such model, or it cannot take such samples.</exception>
    internal static long CountOf(ModelSpec spec, IReadOnlyList<int> sampleShape, int classCount)
    {
        try
        {
            var tensors = LayersOf(spec, sampleShape, classCount).SelectMany(TensorsOf);
            return (long)Math.Min(MaxCounted, tensors.Sum(tensor => tensor.Shape.Aggregate(1.0, (product, size) => product * size)));
        }
        catch (OverflowException)
        {
            return MaxValues + 1L; // A single sample already exceeds the limit.
        }
    }

    /// <summary>
    /// Initializes the learned parameters. A softmax regression starts at zero, because its loss is convex. Other models get normal weights
    /// with variance 2 / fan-in, and zero biases.
    /// </summary>
    /// <seealso href="https://arxiv.org/abs/1502.01852">He et al. 2015, equation 10</seealso>
    public void Initialize(ulong seed, Span<float> parameters) => Draw(seed, Layout, parameters);

    /// <summary>The initial values of all tensors. Frozen tensors keep these values.</summary>
    public ParameterSet Start()
    {
        var start = new ParameterSet(Tensors);
        Draw(FrozenSeed, Tensors, start.Values);
        return start;
    }

    private void Draw(ulong seed, ParameterLayout layout, Span<float> values)
    {
        values.Clear();
        if (Kind == "softmax")
        {
            return;
        }

        var generator = new PortableRandom(seed);
        foreach (var entry in layout.Entries.Where(entry => entry.Shape.Count > 1))
        {
            // Weights are [outputs, inputs…], so the fan-in is the product of all dimensions but the first.
            var deviation = Math.Sqrt(2.0 / (entry.Length / entry.Shape[0]));
            foreach (ref var value in values.Slice(entry.Offset, entry.Length))
            {
                value = (float)(deviation * generator.Normal());
            }
        }
    }

    private static IReadOnlyList<Layer> LayersOf(ModelSpec spec, IReadOnlyList<int> sampleShape, int classCount)
    {
        if (classCount < 1 || sampleShape.Count == 0 || sampleShape.Any(size => size < 1))
        {
            throw new ModelMismatchException($"a model needs samples and classes, not [{string.Join(", ", sampleShape)}] and {classCount}");
        }

        var stack = new LayerStack(sampleShape);
        switch (spec.Kind)
        {
            case "softmax":
                stack.Linear("layer1", classCount);
                break;
            case "mlp":
                Mlp(stack, spec, classCount);
                break;
            case "lenet":
                LeNet(stack, sampleShape, classCount);
                break;
            case "cnn":
                Cnn(stack, sampleShape, classCount);
                break;
            default:
                throw new ModelMismatchException($"there is no declared model of kind '{spec.Kind}'; write softmax, mlp, lenet or cnn");
        }

        return stack.Layers;
    }

    private static void Mlp(LayerStack stack, ModelSpec spec, int classCount)
    {
        if (spec.Hidden.Any(width => width < 1))
        {
            throw new ModelMismatchException($"the hidden widths [{string.Join(", ", spec.Hidden)}] of the mlp must be above 0");
        }

        if (!s_activations.Contains(spec.Activation))
        {
            throw new ModelMismatchException($"there is no activation '{spec.Activation}'; write {string.Join(", ", s_activations)}");
        }

        for (var layer = 0; layer < spec.Hidden.Count; layer++)
        {
            stack.Linear($"layer{layer + 1}", spec.Hidden[layer]).Activation(spec.Activation);
        }

        stack.Linear($"layer{spec.Hidden.Count + 1}", classCount);
    }

    // LeCun et al. 1998, figure 2, with today's activation and pooling.
    private static void LeNet(LayerStack stack, IReadOnlyList<int> sampleShape, int classCount)
    {
        if (sampleShape is not [_, >= 12, >= 12])
        {
            throw new ModelMismatchException(
                $"lenet needs samples [channels, height, width] of at least 12 x 12, not [{string.Join(", ", sampleShape)}]"
            );
        }

        stack
            .Convolution("conv1", 6, window: 5, padding: 2)
            .Activation("relu")
            .MaxPool()
            .Convolution("conv2", 16, window: 5, padding: 0)
            .Activation("relu")
            .MaxPool()
            .Linear("fc1", 120)
            .Activation("relu")
            .Linear("fc2", 84)
            .Activation("relu")
            .Linear("fc3", classCount);
    }

    // Each block halves the sides, so the number of parameters hardly depends on the size of a sample.
    private static void Cnn(LayerStack stack, IReadOnlyList<int> sampleShape, int classCount)
    {
        const int FirstChannels = 8;
        const int MaxChannels = 32;
        const int LastSide = 4;
        if (sampleShape.Count is not (2 or 3) || sampleShape.Skip(1).Any(static side => side < 2))
        {
            throw new ModelMismatchException(
                $"cnn needs pictures [channels, height, width] or windows [columns, samples], not [{string.Join(", ", sampleShape)}]; "
                    + "for a signal, write window: { samples: 256, features: samples }"
            );
        }

        var window = sampleShape.Count == 2 ? 7 : 3;
        var side = sampleShape.Skip(1).Min();
        var channels = FirstChannels;
        for (var block = 1; block == 1 || side > LastSide; block++, side /= 2)
        {
            stack.Convolution($"conv{block}", channels, window, window / 2).Activation("relu").MaxPool();
            channels = Math.Min(2 * channels, MaxChannels);
        }

        stack.Linear("fc1", 64).Activation("relu").Linear("fc2", classCount);
    }

    private static IEnumerable<(string Name, IReadOnlyList<int> Shape, ParameterKind Kind)> TensorsOf(Layer layer) =>
        layer switch
        {
            LinearLayer linear => Pair(linear.Name, [linear.Outputs, linear.Inputs]),
            ConvolutionLayer convolution => Pair(
                convolution.Name,
                [convolution.Shape[0], convolution.Inputs, .. convolution.Shape.Skip(1).Select(_ => convolution.Window)]
            ),
            _ => [],
        };

    private static IEnumerable<(string Name, IReadOnlyList<int> Shape, ParameterKind Kind)> Pair(string name, int[] shape) =>
        [($"{name}.weight", shape, ParameterKind.Trainable), ($"{name}.bias", [shape[0]], ParameterKind.Trainable)];
}
