using System.Numerics;
using System.Numerics.Tensors;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Networks;

/// <summary>
/// A multilayer perceptron with ReLU and stochastic gradient descent with momentum, in plain C#. Small sites and all specialists use it.
/// </summary>
/// <remarks>
/// Not thread-safe. The same seed, rows and steps give the same bits on the same machine. Buffers grow to the largest batch seen and stay.
/// </remarks>
public sealed class DenseNetwork : ISiteModel, IRemembered
{
    private readonly UnitLayer[] _layers;
    private readonly float[] _parameters;
    private readonly float[] _gradients;
    private readonly float[] _velocity;
    private readonly float[][] _outputs;
    private readonly float[][] _outputGradients;
    private float[] _live = [];
    private ReadOnlyMemory<float> _samples;
    private int _rows;

    /// <summary>A network of all zeros with these <paramref name="widths"/>: features, hidden units…, logits.</summary>
    /// <exception cref="ArgumentException">There are fewer than two widths, or one is below 1.</exception>
    public DenseNetwork(params ReadOnlySpan<int> widths)
    {
        if (widths.Length < 2 || widths.ContainsAnyInRange(int.MinValue, 0))
        {
            throw new ArgumentException(
                $"a network needs at least two layer widths above 0, not [{string.Join(", ", widths.ToArray())}]",
                nameof(widths)
            );
        }

        _layers = new UnitLayer[widths.Length - 1];
        var offset = 0;
        for (var layer = 0; layer < _layers.Length; layer++)
        {
            _layers[layer] = new UnitLayer(widths[layer], widths[layer + 1], offset);
            offset = _layers[layer].End;
        }

        _parameters = new float[offset];
        _gradients = new float[offset];
        _velocity = new float[offset];
        _outputs = [.. _layers.Select(_ => Array.Empty<float>())];
        _outputGradients = [.. _layers.Select(_ => Array.Empty<float>())];
    }

    /// <inheritdoc/>
    public int FeatureCount => _layers[0].Inputs;

    /// <inheritdoc/>
    public int ClassCount => _layers[^1].Outputs;

    /// <inheritdoc/>
    public float LearningRate { get; set; } = 0.02f;

    /// <summary>The share of the previous step that is added to the next one.</summary>
    public float Momentum { get; init; } = 0.9f;

    /// <summary>L2 pull of all parameters to zero, as a part of the gradient.</summary>
    public float WeightDecay { get; init; }

    /// <inheritdoc/>
    public IReadOnlyList<UnitLayer> Layers => _layers;

    /// <inheritdoc/>
    public ReadOnlySpan<float> Parameters => _parameters;

    /// <inheritdoc/>
    public ReadOnlySpan<float> ParameterGradients => _gradients;

    /// <summary>
    /// Creates a random network from <paramref name="seed"/>. Weights are normally distributed with variance 2 / fan-in, and biases are
    /// zero. The weights of the last layer are multiplied by <paramref name="outputScale"/>.
    /// </summary>
    /// <seealso href="https://arxiv.org/abs/1502.01852">He et al. 2015, equation 10</seealso>
    public static DenseNetwork Drawn(ulong seed, ReadOnlySpan<int> widths, float outputScale = 0.3f, float weightDecay = 0)
    {
        var network = new DenseNetwork(widths) { WeightDecay = weightDecay };
        var random = new PortableRandom(seed);
        foreach (var layer in network._layers)
        {
            var deviation = Math.Sqrt(2.0 / layer.Inputs) * (layer == network._layers[^1] ? outputScale : 1);
            foreach (ref var weight in network._parameters.AsSpan(layer.Offset, layer.Inputs * layer.Outputs))
            {
                weight = (float)(deviation * random.Normal());
            }
        }

        return network;
    }

    /// <inheritdoc/>
    public void Load(ReadOnlySpan<float> parameters)
    {
        Replace(parameters);
        _velocity.AsSpan().Clear();
    }

    /// <summary>Replaces the parameters but keeps the momentum.</summary>
    public void Replace(ReadOnlySpan<float> parameters)
    {
        if (parameters.Length != _parameters.Length)
        {
            throw new ArgumentException($"{_parameters.Length} parameters are needed, not {parameters.Length}", nameof(parameters));
        }

        parameters.CopyTo(_parameters);
    }

    /// <inheritdoc/>
    public void Forward(ReadOnlyMemory<float> samples, Span<float> logits)
    {
        if (samples.Length % FeatureCount != 0)
        {
            throw new ArgumentException($"{samples.Length} values do not divide into rows of {FeatureCount}", nameof(samples));
        }

        _samples = samples;
        _rows = samples.Length / FeatureCount;
        for (var i = 0; i < _layers.Length; i++)
        {
            Compute(i);
        }

        Output(_layers.Length - 1).CopyTo(logits);
    }

    /// <inheritdoc/>
    public ReadOnlySpan<float> Activation(int tap) => Output(tap);

    /// <inheritdoc/>
    public ReadOnlySpan<float> ActivationGradient(int tap) => OutputGradient(tap);

    /// <inheritdoc/>
    public void Backward(ReadOnlySpan<float> logitGradients)
    {
        Grow(_outputGradients, _layers.Length - 1);
        logitGradients[..(_rows * ClassCount)].CopyTo(OutputGradient(_layers.Length - 1));
        for (var i = _layers.Length - 1; i >= 0; i--)
        {
            GoBack(i);
        }
    }

    /// <inheritdoc/>
    public void Step(ReadOnlySpan<float> logitGradients)
    {
        Backward(logitGradients);
        Descend();
    }

    /// <summary>
    /// Makes one descent step with the gradient of the last <see cref="Backward"/>, plus <paramref name="pull"/> · (parameters −
    /// <paramref name="anchor"/>).
    /// </summary>
    public void Descend(float pull = 0, ReadOnlySpan<float> anchor = default)
    {
        TensorPrimitives.MultiplyAdd(_parameters, WeightDecay + pull, _gradients, _gradients);
        if (pull != 0)
        {
            TensorPrimitives.MultiplyAdd(anchor, -pull, _gradients, _gradients);
        }

        TensorPrimitives.MultiplyAdd(_velocity, Momentum, _gradients, _velocity);
        TensorPrimitives.MultiplyAdd(_velocity, -LearningRate, _parameters, _parameters);
    }

    /// <inheritdoc/>
    public void Dispose() { }

    void IRemembered.Write(SnapshotWriter writer)
    {
        writer.Floats(_parameters);
        writer.Floats(_velocity);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        reader.Floats(_parameters);
        reader.Floats(_velocity);
    }

    private Span<float> Output(int layer) => _outputs[layer].AsSpan(0, _rows * _layers[layer].Outputs);

    private Span<float> OutputGradient(int layer) => _outputGradients[layer].AsSpan(0, _rows * _layers[layer].Outputs);

    private void Grow(float[][] buffers, int layer)
    {
        if (buffers[layer].Length < _rows * _layers[layer].Outputs)
        {
            buffers[layer] = new float[_rows * _layers[layer].Outputs];
        }
    }

    private ReadOnlySpan<float> Input(int layer) => layer == 0 ? _samples.Span : Output(layer - 1);

    private void Compute(int index)
    {
        Grow(_outputs, index);
        var layer = _layers[index];
        var outputs = Output(index);
        DenseKernels.Forward(Input(index), layer.Weights(_parameters), layer.Biases(_parameters), outputs, _rows, layer.Inputs);
        if (index < _layers.Length - 1)
        {
            TensorPrimitives.Max(outputs, 0, outputs);
        }
    }

    private void GoBack(int index)
    {
        var layer = _layers[index];
        var slopes = index < _layers.Length - 1 ? Live(Output(index), OutputGradient(index)) : OutputGradient(index);
        DenseKernels.WeightedSums(
            slopes,
            stride: 1,
            step: layer.Outputs,
            Input(index),
            _rows,
            _gradients.AsSpan(layer.Offset, layer.Inputs * layer.Outputs),
            layer.Outputs,
            layer.Inputs
        );
        var biases = _gradients.AsSpan(layer.BiasOffset, layer.Outputs);
        biases.Clear();
        for (var row = 0; row < _rows; row++)
        {
            TensorPrimitives.Add(biases, slopes.Slice(row * layer.Outputs, layer.Outputs), biases);
        }

        if (index > 0)
        {
            Grow(_outputGradients, index - 1);
            DenseKernels.WeightedSums(
                slopes,
                stride: layer.Outputs,
                step: 1,
                layer.Weights(_parameters),
                layer.Outputs,
                OutputGradient(index - 1),
                _rows,
                layer.Inputs
            );
        }
    }

    // An inactive unit passes no gradient back, because the slope of ReLU is 0 there.
    private ReadOnlySpan<float> Live(ReadOnlySpan<float> outputs, ReadOnlySpan<float> slopes)
    {
        if (_live.Length < slopes.Length)
        {
            _live = new float[slopes.Length];
        }

        var i = 0;
        for (; i + Vector<float>.Count <= slopes.Length; i += Vector<float>.Count)
        {
            var isActive = Vector.GreaterThan(new Vector<float>(outputs[i..]), Vector<float>.Zero);
            Vector.ConditionalSelect(isActive, new Vector<float>(slopes[i..]), Vector<float>.Zero).CopyTo(_live, i);
        }

        for (; i < slopes.Length; i++)
        {
            _live[i] = outputs[i] > 0 ? slopes[i] : 0;
        }

        return _live.AsSpan(0, slopes.Length);
    }
}
