using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Packets;

/// <summary>The part of a packet for one class: a specialist in int8, its helper's measurements, and optionally aligned deltas.</summary>
internal sealed record ClassKnowledge
{
    /// <summary>The hash of the label's name. It identifies the class, because class indices differ between sites.</summary>
    public required ulong LabelId { get; init; }

    /// <summary>
    /// The hash of the model that it was first extracted from, if the helper passes on received knowledge. 0 for the helper's own
    /// knowledge.
    /// </summary>
    public ulong Origin { get; init; }

    /// <summary>The helper's measurements on held-out rows. They are used for ranking, but never trusted.</summary>
    public required KnowledgeClaims Claims { get; init; }

    /// <summary>Kept channels of convolutions, through which images go first; empty for a specialist on plain features.</summary>
    public IReadOnlyList<QuantizedConvolution> Channels { get; init; } = [];

    /// <summary>
    /// All layers, if single weights were kept and not whole units. <see cref="Units"/>, <see cref="Layers"/> and <see cref="Output"/> are
    /// then empty.
    /// </summary>
    public IReadOnlyList<ScatteredLayer> Scattered { get; init; } = [];

    /// <summary>Which units of the helper's dense hidden layers were kept, ascending: [hidden layers][units].</summary>
    public required IReadOnlyList<UnitChoice> Units { get; init; }

    /// <summary>The kept hidden layers, in order from the input.</summary>
    public required IReadOnlyList<QuantizedLayer> Layers { get; init; }

    /// <summary>The scale of the output weights.</summary>
    public required Half OutputScale { get; init; }

    /// <summary>The output weights in int8: [units of the last kept layer].</summary>
    public required sbyte[] Output { get; init; }

    /// <summary>Bias of the score, which is a log-odds.</summary>
    public required float OutputBias { get; init; }

    /// <summary>The output for the value, if the specialist is for a region of a number; null for a class.</summary>
    public ValueOutput? Value { get; init; }

    /// <summary>For a relative specialist, the lowest and the highest z of each input in turn; null without a range.</summary>
    internal sbyte[]? Range { get; init; }

    /// <summary>Where the class lies, seen from other classes. Specialists of one packet that have offsets name the same classes.</summary>
    internal IReadOnlyList<MeanOffset> Offsets { get; init; } = [];

    /// <summary>The same for the specialist's inputs, from some of the classes of <see cref="Offsets"/>.</summary>
    internal IReadOnlyList<MeanOffset> InputOffsets { get; init; } = [];

    /// <summary>The number of inputs of the specialist's network.</summary>
    internal int InputWidth => Scattered is [var first, ..] ? first.Inputs : Layers[0].Inputs;

    /// <summary>The number of values in an offset: the units of the first layer, or the inputs if there is only one layer.</summary>
    internal int OffsetWidth =>
        Scattered is [var only] ? only.Inputs
        : Scattered is [var first, ..] ? first.Units
        : Layers[0].Units;

    /// <summary>The deltas against a common ancestor, if the packet has them.</summary>
    public AlignedDelta? Aligned { get; init; }

    /// <summary>Quantizes a specialist [inputs, units…, 1], and the channels before it.</summary>
    public static ClassKnowledge Of(
        ulong labelId,
        DenseNetwork specialist,
        IReadOnlyList<UnitChoice> units,
        ConvolutionFront? front = null,
        IReadOnlyList<UnitChoice>? channels = null
    )
    {
        var layers = new List<QuantizedLayer>();
        foreach (var layer in specialist.Layers.SkipLast(1))
        {
            layers.Add(
                QuantizedLayer.Of(
                    layer.Inputs,
                    specialist.Parameters.Slice(layer.Offset, layer.Inputs * layer.Outputs),
                    layer.Biases(specialist.Parameters)
                )
            );
        }

        var last = specialist.Layers[^1];
        var vector = last.Row(specialist.Parameters, 0);
        var scale = QuantizedLayer.ScaleOf(Math.Abs(System.Numerics.Tensors.TensorPrimitives.MaxMagnitude(vector)));
        var output = new sbyte[vector.Length];
        QuantizedLayer.QuantizeRow(vector, scale, output);
        return new ClassKnowledge
        {
            LabelId = labelId,
            Claims = new KnowledgeClaims(0, 0, 0, 0, []),
            Channels =
            [
                .. front?.Layers.Zip(channels ?? [], (layer, choice) => QuantizedConvolution.Of(layer, front.Parameters, choice)) ?? [],
            ],
            Units = units,
            Layers = layers,
            OutputScale = scale,
            Output = output,
            OutputBias = last.Biases(specialist.Parameters)[0],
        };
    }

    /// <summary>False for a network whose training has diverged. A packet made from it could not be read.</summary>
    internal static bool CanHold(ISiteModel network) =>
        System.Numerics.Tensors.TensorPrimitives.IsFiniteAll(network.Parameters)
        && Math.Abs(System.Numerics.Tensors.TensorPrimitives.MaxMagnitude(network.Parameters)) <= sbyte.MaxValue * (float)Half.MaxValue;

    /// <summary>Quantizes a region's specialist [inputs, units…, 2]: score and value.</summary>
    public static ClassKnowledge OfRegion(ulong regionId, DenseNetwork specialist, IReadOnlyList<UnitChoice> units)
    {
        var last = specialist.Layers[^1];
        var vector = last.Row(specialist.Parameters, 1);
        var scale = QuantizedLayer.ScaleOf(Math.Abs(System.Numerics.Tensors.TensorPrimitives.MaxMagnitude(vector)));
        var weights = new sbyte[vector.Length];
        QuantizedLayer.QuantizeRow(vector, scale, weights);
        return Of(regionId, specialist, units) with { Value = new ValueOutput(scale, weights, last.Biases(specialist.Parameters)[1]) };
    }

    /// <summary>Restores the region's network [inputs, units…, 2] from its quantized values.</summary>
    /// <exception cref="InvalidOperationException">The specialist is for a class, not for a region.</exception>
    public DenseNetwork RestoreRegion()
    {
        var value = Value ?? throw new InvalidOperationException("knowledge of a class has no value");
        var score = Restore();
        var network = new DenseNetwork([.. score.Layers.Select(layer => layer.Inputs), 2]);
        var from = score.Layers[^1];
        var to = network.Layers[^1];
        var parameters = new float[network.Parameters.Length];
        score.Parameters[..from.BiasOffset].CopyTo(parameters);
        for (var i = 0; i < value.Weights.Length; i++)
        {
            parameters[to.Offset + to.Inputs + i] = (float)value.Scale * value.Weights[i];
        }

        parameters[to.BiasOffset] = score.Parameters[from.BiasOffset];
        parameters[to.BiasOffset + 1] = value.Bias;
        network.Load(parameters);
        return network;
    }

    /// <summary>Quantizes the non-zero weights of a specialist [inputs, units…, 1], and the channels before it.</summary>
    public static ClassKnowledge OfScattered(
        ulong labelId,
        DenseNetwork specialist,
        ConvolutionFront? front = null,
        IReadOnlyList<UnitChoice>? channels = null
    ) =>
        Of(labelId, specialist, [], front, channels) with
        {
            Layers = [],
            Output = [],
            OutputScale = Half.Zero,
            OutputBias = 0,
            Scattered = ScatteredLayer.Of(specialist),
        };

    /// <summary>Restores the convolutions from their quantized values. Returns null if there are none.</summary>
    public ConvolutionFront? RestoreFront()
    {
        List<UnitLayer> layers = [];
        foreach (var channels in Channels)
        {
            layers.Add(new UnitLayer(channels.Layer.Inputs, channels.Layer.Units, layers.Count > 0 ? layers[^1].End : 0, channels.Shape));
        }

        var parameters = new float[layers.Count > 0 ? layers[^1].End : 0];
        foreach (var (channels, place) in Channels.Zip(layers))
        {
            channels.Layer.Restore(parameters.AsSpan(place.Offset, place.End - place.Offset));
        }

        return layers.Count > 0 ? new ConvolutionFront(layers, parameters) : null;
    }

    /// <summary>Restores the specialist's network from its quantized values.</summary>
    public DenseNetwork Restore()
    {
        if (Scattered.Count > 0)
        {
            return ScatteredLayer.Restore(Scattered);
        }

        var network = new DenseNetwork([Layers[0].Inputs, .. Layers.Select(layer => layer.Units), 1]);
        var parameters = new float[network.Parameters.Length];
        foreach (var (layer, place) in Layers.Zip(network.Layers))
        {
            layer.Restore(parameters.AsSpan(place.Offset, place.End - place.Offset));
        }

        var last = network.Layers[^1];
        for (var i = 0; i < Output.Length; i++)
        {
            parameters[last.Offset + i] = (float)OutputScale * Output[i];
        }

        parameters[last.BiasOffset] = OutputBias;
        network.Load(parameters);
        return network;
    }
}

/// <summary>Units kept of one hidden layer.</summary>
/// <param name="Width">Units the layer had.</param>
/// <param name="Kept">Indices, ascending.</param>
internal sealed record UnitChoice(int Width, IReadOnlyList<int> Kept);

/// <summary>A helper's measurements of a specialist on held-out rows.</summary>
/// <param name="Auc">Area under the ROC curve, in [0, 1].</param>
/// <param name="BalancedAccuracy">Mean of both recalls at log-odds 0, in [0, 1].</param>
/// <param name="Positives">Rows of the class that the helper had, at most 65535.</param>
/// <param name="Negatives">Rows of other classes.</param>
/// <param name="Rest">The helper's indices of the other classes, ascending and below 256.</param>
internal sealed record KnowledgeClaims(double Auc, double BalancedAccuracy, int Positives, int Negatives, IReadOnlyList<int> Rest);

/// <summary>The output that gives a region's value.</summary>
/// <param name="Scale">Value of one step of <paramref name="Weights"/>.</param>
/// <param name="Weights">[units of the last kept layer]</param>
/// <param name="Bias">The bias that is added to the output.</param>
internal sealed record ValueOutput(Half Scale, sbyte[] Weights, float Bias);

/// <summary>A class's output row and the most significant changes of hidden weights since a common ancestor (§4.7, our design).</summary>
/// <param name="Indices">Places among the parameters of the hidden layers, ascending.</param>
/// <param name="Scale">Value of one step of <paramref name="Deltas"/>.</param>
/// <param name="Deltas">The change of each of these parameters since the ancestor.</param>
/// <param name="RowScale">Value of one step of <paramref name="Row"/>.</param>
/// <param name="Row">The weights into the class's logit.</param>
/// <param name="RowBias">Bias of the class's logit.</param>
internal sealed record AlignedDelta(IReadOnlyList<int> Indices, Half Scale, sbyte[] Deltas, Half RowScale, sbyte[] Row, float RowBias);
