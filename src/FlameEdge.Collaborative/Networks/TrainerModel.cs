using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Declared;
using FlameEdge.Parameters;

namespace FlameEdge.Collaborative.Networks;

/// <summary>Uses a model that an engine trains, such as ONNX Runtime or torch, as a site's own network.</summary>
/// <remarks>
/// Works with any engine whose passes can be called separately (<see cref="IGradientSource"/>). Owns its trainer. Not thread-safe.
/// </remarks>
public sealed class TrainerModel : ISiteModel
{
    private readonly ITrainer _trainer;
    private readonly IGradientPass _pass;
    private readonly float _trainerRate;
    private readonly float[] _parameters;
    private float[] _scaled = [];
    private bool _isStale = true;

    /// <summary>Creates a site's network from an open trainer.</summary>
    /// <param name="trainer">
    /// The trainer, which this model owns. Use plain or momentum descent, because other optimizers ignore <see cref="LearningRate"/>.
    /// </param>
    /// <param name="layers">The layers that can be extracted, from samples to logits. Empty for a site that gives no help.</param>
    /// <param name="featureCount">Values of a sample.</param>
    /// <param name="classCount">Logits of a sample.</param>
    /// <param name="trainerRate">The learning rate with which the trainer was opened.</param>
    /// <exception cref="ModelMismatchException">The trainer has no separate passes, or the layers do not match its tensors.</exception>
    public TrainerModel(ITrainer trainer, IReadOnlyList<LayerPlace> layers, int featureCount, int classCount, float trainerRate)
    {
        if (trainer is not IGradientSource source)
        {
            throw new ModelMismatchException(
                "a site's network needs a trainer with separate forward and backward passes (IGradientSource)"
            );
        }

        _trainer = trainer;
        _trainerRate = trainerRate;
        FeatureCount = featureCount;
        ClassCount = classCount;
        LearningRate = trainerRate;
        _parameters = new float[trainer.Layout.Length];
        Layers = [.. layers.Select(place => Find(trainer.Layout, place))];
        _pass = source.OpenPass([
            .. layers
                .SkipLast(1)
                .Select(place =>
                    place.Tap
                    ?? throw new ModelMismatchException(
                        $"layer '{place.Weight}' names no tap behind its ReLU; every layer but the last has one"
                    )
                ),
        ]);
    }

    /// <inheritdoc/>
    public int FeatureCount { get; }

    /// <inheritdoc/>
    public int ClassCount { get; }

    /// <inheritdoc/>
    /// <remarks>The rate is applied by scaling the gradient that the trainer receives, so the trainer keeps its momentum.</remarks>
    public float LearningRate { get; set; }

    /// <inheritdoc/>
    public IReadOnlyList<UnitLayer> Layers { get; }

    /// <inheritdoc/>
    public ReadOnlySpan<float> Parameters
    {
        get
        {
            if (_isStale)
            {
                _trainer.Save(_parameters);
                _isStale = false;
            }

            return _parameters;
        }
    }

    /// <inheritdoc/>
    public ReadOnlySpan<float> ParameterGradients => _pass.ParameterGradients;

    internal ITrainer Trainer => _trainer;

    /// <summary>
    /// Creates the site model for a declared model: <c>softmax</c>, <c>mlp</c> or <c>lenet</c> with ReLU. Every engine builds these in the
    /// same way.
    /// </summary>
    /// <exception cref="ModelMismatchException">
    /// The model has frozen tensors, or an activation other than ReLU, which specialists require.
    /// </exception>
    public static TrainerModel Of(ITrainer trainer, DeclaredModel model, float trainerRate)
    {
        if (model.Layers.OfType<ActivationLayer>().FirstOrDefault(layer => layer.Function != "relu") is { } other)
        {
            throw new ModelMismatchException(
                $"a {model.Kind} with {other.Function} cannot be cut into specialists, which are ReLU networks; write activation: relu"
            );
        }

        var taps = new Queue<string>(
            (trainer as IGradientSource)
                ?.TapPoints.Where(tap => string.Equals(tap.Kind, "relu", StringComparison.OrdinalIgnoreCase))
                .Select(tap => tap.Name)
                ?? []
        );
        List<LayerPlace> places = [];
        var shape = model.SampleShape;
        foreach (var (layer, index) in model.Layers.Select((layer, index) => (layer, index)))
        {
            if (layer is LinearLayer linear)
            {
                places.Add(new LayerPlace($"{linear.Name}.weight", $"{linear.Name}.bias", taps.TryDequeue(out var tap) ? tap : null));
            }
            else if (layer is ConvolutionLayer convolution)
            {
                var isPooled = model.Layers.ElementAtOrDefault(index + 2) is MaxPoolLayer;
                places.Add(
                    new LayerPlace($"{convolution.Name}.weight", $"{convolution.Name}.bias", taps.TryDequeue(out var tap) ? tap : null)
                    {
                        Convolution = new Convolution(shape[0], shape[1], shape[2], convolution.Window, convolution.Padding, isPooled),
                    }
                );
            }

            shape = layer.Shape;
        }

        return new TrainerModel(
            trainer,
            places,
            model.SampleShape.Aggregate(1, (product, size) => product * size),
            model.Layers[^1].Shape[0],
            trainerRate
        );
    }

    /// <inheritdoc/>
    public void Load(ReadOnlySpan<float> parameters)
    {
        _trainer.Load(parameters);
        _isStale = true;
    }

    /// <inheritdoc/>
    public void Forward(ReadOnlyMemory<float> samples, Span<float> logits)
    {
        if (!samples.IsEmpty)
        {
            _pass.Forward(samples, logits);
        }
    }

    /// <inheritdoc/>
    public ReadOnlySpan<float> Activation(int tap) => _pass.Activation(tap);

    /// <inheritdoc/>
    public void Backward(ReadOnlySpan<float> logitGradients) => _pass.Backward(logitGradients);

    /// <inheritdoc/>
    public ReadOnlySpan<float> ActivationGradient(int tap) => _pass.ActivationGradient(tap);

    /// <inheritdoc/>
    public void Step(ReadOnlySpan<float> logitGradients)
    {
        if (_scaled.Length != logitGradients.Length)
        {
            _scaled = new float[logitGradients.Length];
        }

        System.Numerics.Tensors.TensorPrimitives.Multiply(logitGradients, LearningRate / _trainerRate, _scaled);
        _pass.Step(_scaled);
        _isStale = true;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _pass.Dispose();
        _trainer.Dispose();
    }

    private static UnitLayer Find(ParameterLayout layout, LayerPlace place)
    {
        var weight = Entry(layout, place.Weight);
        var bias = Entry(layout, place.Bias);
        var units = weight.Shape.Count > 1 ? weight.Shape[0] : 0;
        if (units == 0 || bias.Length != units || bias.Offset != weight.Offset + weight.Length)
        {
            throw new ModelMismatchException(
                $"'{place.Weight}' [{string.Join(", ", weight.Shape)}] and '{place.Bias}' [{string.Join(", ", bias.Shape)}] "
                    + "do not form a layer: the weights [units, inputs…] must be followed directly by the biases [units]"
            );
        }

        if (place.Convolution is { } sliding && !weight.Shape.Skip(1).SequenceEqual([sliding.Channels, sliding.Window, sliding.Window]))
        {
            throw new ModelMismatchException(
                $"'{place.Weight}' [{string.Join(", ", weight.Shape)}] is not a convolution of {sliding.Channels} channels with windows of {sliding.Window}"
            );
        }

        return new UnitLayer(weight.Length / units, units, weight.Offset, place.Convolution);
    }

    private static ParameterEntry Entry(ParameterLayout layout, string name) =>
        layout.Entries.FirstOrDefault(entry => entry.Name == name)
        ?? throw new ModelMismatchException(
            $"the model learns no tensor '{name}'; it learns {string.Join(", ", layout.Entries.Select(entry => entry.Name))}"
        );
}

/// <summary>Identifies a layer by the engine's own tensor names, for modules and files that have no declaration.</summary>
/// <param name="Weight">Tensor [units, inputs…].</param>
/// <param name="Bias">Tensor [units], directly after the weights in the layout.</param>
/// <param name="Tap">The tap point of the layer's ReLU output; null for the last layer.</param>
public sealed record LayerPlace(string Weight, string Bias, string? Tap)
{
    /// <summary>Geometry of a convolution; null for a dense layer.</summary>
    public Convolution? Convolution { get; init; }
}
