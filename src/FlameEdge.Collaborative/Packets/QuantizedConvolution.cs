using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Packets;

/// <summary>The kept channels of a convolution in int8.</summary>
/// <param name="Units">Which channels of the helper's layer were kept.</param>
/// <param name="Shape">The geometry. Its input channels are those that were kept of the previous layer.</param>
/// <param name="Layer">Weights [channels, channels in · window²].</param>
internal sealed record QuantizedConvolution(UnitChoice Units, Convolution Shape, QuantizedLayer Layer)
{
    /// <summary>Quantizes <paramref name="layer"/> of a front with these parameters.</summary>
    public static QuantizedConvolution Of(UnitLayer layer, ReadOnlySpan<float> parameters, UnitChoice units) =>
        new(
            units,
            layer.Convolution!,
            QuantizedLayer.Of(layer.Inputs, parameters.Slice(layer.Offset, layer.Inputs * layer.Outputs), layer.Biases(parameters))
        ); // Every layer of a front is a convolution, so Convolution is not null.
}
